/**
 * The "What if?" switches of single-decree Paxos. The mutant tests apply the same changes to
 * Multi-Paxos, whose rule IDs differ.
 */
import type { MessageContext } from '../../../engine/protocol';
import {
  applyUnconditionally,
  createBugFactory,
  overrideConditions,
  withQuorumMark,
  withVolatileVariables,
} from '../../../fuzz/mutation/defineBug';
import {
  castLayerState,
  createContextWithoutPersistence,
  overrideHandlerContext,
  wrapMessageHandler,
} from '../../../fuzz/mutation/mutationHelpers';
import type { LayerMutation, MessageHandler } from '../../../fuzz/mutation/mutationHelpers';
import { getCaptionValues } from '../presentation/rules';
import { rules } from '../presentation/single/rules';
import type { Messages, SingleState } from '../protocol/single/types';
import type { SingleParams } from '../protocol/types';
import { chosenValueAnnotations } from './chosenValueAnnotations';

const defineBug = createBugFactory<SingleState, SingleParams>({
  table: rules,
  getCaptionValues,
  variants: ['single'],
  annotations: chosenValueAnnotations,
});

const { AC1 } = rules;
const TWO_VALUES = { property: 'P1', consequence: 'Two values are chosen' };
const NEVER_REACHED = { lines: ['(never reached)'] };

function wrapMessageHandlers(
  types: readonly string[],
  wrap: (handle: MessageHandler) => MessageHandler,
): LayerMutation {
  return (part) => types.reduce((changed, type) => wrapMessageHandler(type, wrap)(changed), part);
}

export const neverPersists = defineBug({
  id: 'paxos-never-persists',
  question: 'What if an acceptor does not write to disk?',
  explanation:
    'An acceptor replies without writing its promise or its accepted value to disk. After a restart, it can help to choose a different value.',
  changedRule:
    'On Prepare or Accept: [-save your promise and accepted value to disk, and then -]reply.',
  prevention:
    'An acceptor writes its promise and its accepted value to disk before replying. After a restart it still rejects lower ballots and reports the value, so a later proposer must adopt a value that was chosen.',
  ...TWO_VALUES,
  mutate: wrapMessageHandlers(['Prepare', 'Accept'], (handle) => (s, m, ctx) => {
    handle(s, m, createContextWithoutPersistence(ctx));
  }),
  changes: {
    PP1: {
      lines: [
        'on Prepare(b), if b > maxBal:',
        '  maxBal := b; do not persist',
        '  reply Promise(b, maxVBal, maxVal)',
      ],
      row: { empty: 'promise[s|] {{peers}}, unsaved', value: 'promise[s|] {{peers}}, unsaved' },
      action: 'promiseUnsaved',
      caption: {
        by: 'reply',
        empty:
          '{{node, Node}} sends Promise({{b}}) to {{from, node}} without writing it to disk. It reports no accepted value.',
        value:
          '{{node, Node}} sends Promise({{b}}) to {{from, node}} without writing it to disk. It reports that it accepted the value {{vVal}} in ballot {{vBal}}.',
      },
    },
    AC1: {
      lines: [
        'on Accept(b, v), if b >= maxBal:',
        '  maxBal, maxVBal := b; maxVal := v; do not persist',
        '  send Accepted(b, v) to the proposer, or to all learners',
      ],
      row: 'accept[s|] <value {{v}}|values>, unsaved',
      caption:
        '{{node, Node}} accepts the value {{v}} in ballot {{b}} and sends Accepted without writing the value to disk.',
    },
  },
  texts: {
    'var.maxBal': 'The highest ballot this node has promised. It rejects all lower ballots.',
    'var.maxVBal': 'The highest ballot in which this node has accepted a value.',
    'var.maxVal': 'The value this node accepted in ballot maxVBal.',
  },
  present: (correct) => withVolatileVariables(correct, ['maxBal', 'maxVBal', 'maxVal']),
});

export const ignoresAcceptedValues = defineBug({
  id: 'paxos-ignores-accepted-values',
  question: 'What if a proposer ignores the values already accepted?',
  explanation:
    'A proposer always proposes its own name, even if a Promise reports an accepted value. That value may already have been chosen.',
  changedRule:
    'With promises from a majority: propose [-the newest accepted value that they report, or else -]your own name.',
  prevention:
    'A proposer must adopt the reported value with the highest ballot. Any majority of promises includes an acceptor of the chosen value, so every later ballot proposes that same value.',
  ...TWO_VALUES,
  mutate: wrapMessageHandler('Promise', (handle) => (s, m, ctx) => {
    const blank = 'slots' in m ? { slots: [] } : { vBal: 0, vVal: null };
    const majorityOnly = overrideConditions(ctx, 'given', {
      PM2: (holds, values) => ctx.when('PM2', holds, values),
      PM3: () => false,
    });
    handle(s, { ...m, ...blank }, overrideConditions(majorityOnly, 'when', { PM2: () => true }));
  }),
  changes: {
    PM1: {
      row: {
        null: 'count[s|] <a promise|promises>',
        other: 'ignore[s|] <a reported value|reported values>',
      },
      caption: {
        by: 'vVal',
        null: rules.PM1.caption,
        other:
          '{{node, Node}} needs {{needed}} promises for ballot {{b}} and has {{yes}} so far. It ignores the report that the value {{vVal}} was accepted in ballot {{vBal}}.',
      },
    },
    PM2: {
      lines: [
        '  if a majority has promised, regardless of reported values:',
        '    value := i; send Accept(b, value) to all',
      ],
      row: { ignored: 'propose[s|] [its own name|their own names] regardless' },
      caption: {
        by: 'how',
        unaffected:
          'A majority has promised ballot {{b}}. {{node, Node}} proposes its own name as the value.',
        ignored:
          'A majority has promised ballot {{b}}. {{node, Node}} ignores the report that the value {{vVal}} was accepted in ballot {{vBal}}, and proposes its own name.',
      },
      getValues: ({ message }) => ({ how: message['vVal'] === null ? 'unaffected' : 'ignored' }),
    },
    PM3: { lines: ['  never adopt a reported value'] },
  },
  texts: { 'why.free': 'a majority promised' },
});

export const acceptsLowerBallot = defineBug({
  id: 'paxos-accepts-lower-ballot',
  question: 'What if an acceptor breaks its promise?',
  explanation:
    'An acceptor accepts a value from any ballot, even one lower than it has promised. An old proposer and a new one can then both succeed.',
  changedRule: 'On Accept: accept the value[-, unless you have promised a higher ballot-].',
  prevention:
    'An acceptor rejects every ballot below the one it has promised. Once a majority has promised a new ballot, an older ballot cannot gain a majority without the new proposer hearing of its value.',
  ...TWO_VALUES,
  mutate: wrapMessageHandler('Accept', (handle) => (state, m, ctx) => {
    const { stable } = castLayerState<SingleState>(state);
    stable.maxBal = Math.min(stable.maxBal, (m as Messages['Accept']).b);
    handle(state, m, overrideConditions(ctx, 'when', { AC1: applyUnconditionally(ctx, 'AC1') }));
  }),
  changes: {
    PP1: {
      caption: {
        ...rules.PP1.caption,
        empty:
          '{{node, Node}} sends Promise({{b}}) to {{from, node}}. It has not accepted a value yet.',
      },
    },
    AC1: {
      lines: ['on Accept(b, v), for any b:', ...AC1.lines.slice(1)],
      row: { broken: 'accept[s|] <value {{v}}|values> despite a promise' },
      caption: {
        ...AC1.caption,
        broken:
          '{{node, Node}} accepts the value {{v}} in ballot {{b}}, although it has promised ballot {{promised}}.',
      },
      getValues: (context) => {
        const promised = context.before.stable.maxBal;
        return Number(context.message['b']) < promised
          ? { reply: 'broken', promised }
          : AC1.getValues(context);
      },
    },
    AC2: NEVER_REACHED,
    AC3: NEVER_REACHED,
  },
  texts: { 'var.maxBal': 'The ballot this node last promised or accepted. Stored on disk.' },
});

const getHalf = (acceptors: number): number => Math.ceil(acceptors / 2);

export const majorityOffByOne = defineBug({
  id: 'paxos-majority-off-by-one',
  question: 'What if half of the acceptors are enough?',
  explanation:
    'With an even number of nodes, exactly half counts as a quorum. A node can then decide on a value that no majority has accepted, and the other half could decide on a different one.',
  changedRule:
    'To propose a value, and to decide on it: wait for [-more than-][+at least+] half of the acceptors.',
  prevention:
    'A quorum is more than half of the acceptors. Any two quorums then share an acceptor, which reports the accepted value to the later proposer. Half of the nodes cannot decide alone.',
  weakensQuorum: true,
  property: 'P3',
  consequence: 'A node learns a value that was not chosen',
  mutate: wrapMessageHandlers(['Promise', 'Accepted'], (handle) => (s, m, ctx) => {
    const all = ctx.all.length % 2 === 0 ? ctx.all.slice(1) : ctx.all;
    handle(s, m, overrideHandlerContext<MessageContext>(ctx, { all }));
  }),
  changes: {
    PM1: {
      getValues: ({ after, step }) => ({
        yes: after.promises.length,
        needed: getHalf(step.world.candidates.length),
      }),
    },
    PM2: {
      if: ['promises >= half', 'no value is reported'],
      lines: [
        '  if at least half have promised and no value is reported:',
        ...rules.PM2.lines.slice(1),
      ],
      caption:
        '{{node, Node}} has the {{needed}} promises it needs for ballot {{b}}, and none reported a value. It sends Accept with its own name as the value.',
    },
    PM3: {
      if: ['promises >= half', 'a value is reported'],
      lines: [
        '  if at least half have promised and a value is reported:',
        ...rules.PM3.lines.slice(1),
      ],
      caption:
        '{{node, Node}} has the {{needed}} promises it needs for ballot {{b}}. The latest value reported is {{v}}, so it must propose that value.',
    },
    AD1: {
      getValues: (context) => ({
        ...rules.AD1.getValues(context),
        needed: getHalf(context.step.world.candidates.length),
      }),
    },
    AD2: {
      if: 'acceptances in b >= half',
      lines: ['  if at least half have accepted ballot b: v is chosen; leader := v'],
      row: 'conclude[s|] that <value {{v}} is|values are> chosen',
      caption:
        '{{node, Node}} counts {{votes}} of {{acceptors}} acceptances in ballot {{b}} and concludes that the value {{v}} is chosen.',
      getValues: ({ step }) => ({ acceptors: step.world.candidates.length }),
    },
  },
  texts: {
    'why.free': 'at least half promised, and no acceptor reported a value',
    'why.bound': 'at least half promised, and an acceptor reported a value',
    'why.majority': 'at least half accepted the value',
    'mark.leader': 'leader (at least half accepted its name)',
    'why.chosen': 'at least half of the acceptors accepted its name',
  },
  present: (correct) => withQuorumMark(correct, ({ voters }) => getHalf(voters.length)),
});

export const bugs = [neverPersists, ignoresAcceptedValues, acceptsLowerBallot, majorityOffByOne];
