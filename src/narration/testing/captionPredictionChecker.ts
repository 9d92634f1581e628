/**
 * A test helper that checks forecasts, by their keys and values, against the rest of the run. A
 * forecast holds only until the next command.
 */
import type { Fact, TranslatablePhrase } from '../../engine/protocol';
import type { StatusChange } from '../../measure/statusHistory';
import { countChanges } from '../../measure/statusHistory';
import type { RunView } from '../../session/types';

/** What happened between a forecast and the next command. `statuses` begins with the forecast's own. */
interface Future {
  readonly facts: readonly Fact[];
  readonly statuses: readonly StatusChange[];
  readonly events: number;
}

type Values = NonNullable<TranslatablePhrase['values']>;
type Forecast = (future: Future, values: Values) => boolean;

const hasNoWorkingLeader: Forecast = ({ statuses }) =>
  statuses.every(({ working }) => working === null);

const isBefore = ({ us }: Fact, ms: unknown): boolean => us < Number(ms) * 1000;

const listEarlyLeaders = ({ facts }: Future, { untilMs }: Values): readonly string[] =>
  facts.flatMap((one) => (one.fact === 'seated' && isBefore(one, untilMs) ? one.node : []));

const blocksAll: Forecast = (future, values) => listEarlyLeaders(future, values).length === 0;

const blocksOthers: Forecast = (future, values) =>
  listEarlyLeaders(future, values).every((node) => node === values['node']);

const isAbout = (fact: Fact, { others }: Values): boolean =>
  'node' in fact && String(others).split(', ').includes(fact.node);

/** Another node's election may still reach the stranded nodes. */
const isNotRetried: Forecast = ({ facts }, values) => {
  const first = facts.find(({ fact }) => fact === 'attempt');
  return first === undefined || !isAbout(first, values);
};

const completesNoElection: Forecast = ({ facts }, values) =>
  !facts.some((one) => one.fact === 'belief' && one.leader === one.node && isAbout(one, values));

/** By the beginning of the key, without its namespace. The first match counts. */
const FORECASTS: { readonly [prefix: string]: Forecast } = {
  endAll: hasNoWorkingLeader,
  endGroup: hasNoWorkingLeader,
  endMajority: hasNoWorkingLeader,
  endServersCut: hasNoWorkingLeader,
  // Every other ending says that nothing more happens.
  end: ({ events }) => events === 0,
  heldOld: blocksAll,
  heldBack: blocksAll,
  held: blocksOthers,
  serverStarts: ({ facts }, { untilMs }) =>
    !facts.some(
      (one) => one.fact === 'role' && one.role === 'storeLeader' && isBefore(one, untilMs),
    ),
  'awaits.promises': blocksAll,
  'awaits.down': hasNoWorkingLeader,
  'state.bound': blocksOthers,
  'stranded.gap': completesNoElection,
  'stranded.partitioned': completesNoElection,
  'stranded.chosen': ({ facts }, { leader }) =>
    facts.every((one) => one.fact !== 'belief' || [null, leader].includes(one.leader)),
  'stranded.': isNotRetried,
  // A lost ping can still start an election.
  'splitBrain.': ({ statuses, facts }) =>
    facts.some(({ fact }) => fact === 'attempt') ||
    statuses.every(({ conflicting }) => conflicting.length > 1),
};

export class CaptionPredictionChecker {
  private readonly predictions: { phrase: TranslatablePhrase; events: number; holds: Forecast }[] =
    [];

  /** Records a caption that is shown after `events` events. Returns false if it makes no known forecast. */
  recordPrediction(phrase: TranslatablePhrase, events: number): boolean {
    const key = phrase.key.replace('narration:', '');
    const [, holds] = Object.entries(FORECASTS).find(([prefix]) => key.startsWith(prefix)) ?? [];
    if (holds !== undefined) this.predictions.push({ phrase, events, holds });
    return holds !== undefined;
  }

  /** Returns an error for each forecast that the run contradicts. */
  findFailures({ trace, facts, statusChanges }: RunView): readonly string[] {
    return this.predictions.flatMap(({ phrase, events, holds }) => {
      let end = events;
      while (end < trace.length && trace.kind(end) !== 'command') end++;
      const current = Math.max(0, countChanges(statusChanges, events) - 1);
      const future = {
        facts: facts.slice(countChanges(facts, events), countChanges(facts, end)),
        statuses: statusChanges.slice(current, countChanges(statusChanges, end)),
        events: end - events,
      };
      if (holds(future, phrase.values ?? {})) return [];
      return `the forecast at event ${events} is wrong: ${JSON.stringify(phrase)}`;
    });
  }
}
