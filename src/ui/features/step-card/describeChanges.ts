/** Lists what an event changed at its node: the Overview's columns, the log, and the timers that it set. */
import type {
  LayerState,
  Micros,
  NodeId,
  PlainState,
  Presentation,
  ServerLog,
  Step,
} from '../../../engine/protocol';
import { findPlainRules } from '../../../lessons/plainRules';
import { groupBy } from '../../../lib/collections/groupBy';
import { getRunHistory } from '../../../narration/runHistoryIndex';
import { findCommitIndex } from '../../../narration/violations/logChangeSteps';
import type { RunView } from '../../../session/types';
import { NO_VALUE_TEXT } from '../inspector/node/formatStateValue';
import { diffVariables } from '../inspector/node/variableDiff';
import { chooseVariables } from '../inspector/overview/buildOverviewNodeTables';
import { isWorkloadNode } from '../rules/appliedRules';

export interface ValueChange {
  readonly what:
    | 'role'
    | 'badge'
    | 'variable'
    | 'state'
    | 'leader'
    | 'logEnd'
    | 'logOverwritten'
    | 'logCommitted';
  /** The algorithm's own name for a badge, a variable or a value of its plain state. */
  readonly name?: string;
  /** Null for no value, and absent if there is nothing to compare with. */
  readonly before?: string | null;
  readonly after: string | null;
}

export interface TimerChange {
  readonly name: string;
  readonly us: Micros;
  /** A timer can be set once for each of several keys. */
  readonly count: number;
}

export function getAlgorithmText({ algorithm }: RunView, key: string, fallback = key): string {
  return algorithm.presentation.texts.en[key] ?? fallback;
}

export const getTimerName = (run: RunView, name: string): string =>
  getAlgorithmText(run, run.algorithm.presentation.waits[name]?.word ?? '', name);

const toValue = (text: string): string | null => (text === NO_VALUE_TEXT ? null : text);

function listVariableChanges(run: RunView, node: NodeId, { before, after }: Step): ValueChange[] {
  if (before === null || after === null) return [];
  const { presentation, program, programLanguage } = run.algorithm;
  const { kind, candidate } = run.world.node(node);
  const { badge = presentation.badge, variables = presentation.variables } =
    presentation.kinds?.[kind] ?? {};
  const columns = chooseVariables(presentation, variables(after), candidate);
  const changes = diffVariables({ variables }, after, before, programLanguage).flatMap(
    ({ name, label, was, value }): ValueChange[] => {
      if (was === null || (program === undefined && !columns.includes(name))) return [];
      const heading = getAlgorithmText(run, `column.${name}`, label);
      return [{ what: 'variable', name: heading, before: toValue(was), after: toValue(value) }];
    },
  );
  const [old, now] = [badge(before), badge(after)];
  const word = (now ?? old)?.word;
  // A program's badge is one of its variables.
  if (word === undefined || program !== undefined) return changes;
  const name = getAlgorithmText(run, word);
  const values = { before: old && String(old.value), after: now && String(now.value) };
  return [{ what: 'badge', name, ...values }, ...changes];
}

function listLogChanges(run: RunView, node: NodeId, { within }: Step): ValueChange[] {
  const { presentation, kinds } = run.algorithm;
  const { logs } = presentation;
  if (logs?.kind !== run.world.node(node).kind) return [];
  const layer = kinds[logs.kind]?.order.indexOf(logs.part) ?? -1;
  const read = (states?: readonly LayerState[] | null): ServerLog | undefined =>
    states?.[layer] && logs.read(states[layer]);
  const [old, now] = [read(within?.before), read(within?.after)];
  if (!old || !now) return [];
  const compare = (what: ValueChange['what'], get: (log: ServerLog) => number): ValueChange => {
    const [before, after] = [old, now].map((log) => (get(log) === 0 ? null : String(get(log))));
    return { what, before: before ?? null, after: after ?? null };
  };
  const changes = [
    compare('logEnd', (log) => log.lastIndex),
    compare('logCommitted', findCommitIndex),
  ];
  // Committed entries stay, so the search is short.
  const first = Math.max(findCommitIndex(old), now.snapshotIndex ?? 0) + 1;
  for (let index = first; index <= Math.min(old.lastIndex, now.lastIndex); index++) {
    const term = old.getEntry(index)?.term;
    if (term !== undefined && term !== now.getEntry(index)?.term)
      return [{ what: 'logOverwritten', after: String(index) }, ...changes];
  }
  return changes;
}

function formatPlainValue(value: PlainState[string] = null): string | null {
  if (value === null) return null;
  return typeof value === 'object' ? value.join(', ') || null : String(value);
}

function listPlainChanges(
  run: RunView,
  node: NodeId,
  { before, after, within }: Step,
): ValueChange[] {
  if (isWorkloadNode(run, node)) return [];
  const states = {
    ...findPlainRules(run.scenario.algorithm)?.states,
    ...findPlainRules(run.algorithm.workload?.id ?? '')?.states,
  };
  const layers = run.algorithm.kinds[run.world.node(node).kind]?.order ?? [];
  return layers.flatMap((layer, at) => {
    const [old, now] = at === 0 ? [before, after] : [within?.before?.[at], within?.after?.[at]];
    const describe = states[layer];
    if (!describe || !old || !now) return [];
    const was = describe(old as never);
    return Object.entries(describe(now as never)).flatMap(([name, value]): ValueChange[] =>
      name in was
        ? [
            {
              what: 'state',
              name,
              before: formatPlainValue(was[name]),
              after: formatPlainValue(value),
            },
          ]
        : [],
    );
  });
}

export function listValueChanges(run: RunView, node: NodeId, step: Step): readonly ValueChange[] {
  const { number, kind } = step.event;
  const { role, belief } = getRunHistory(run).node(node);
  const nameRole = (events: number): string => {
    const id = role.after(events);
    return getAlgorithmText(run, run.algorithm.presentation.roles[id]?.word ?? '', id);
  };
  const isStart = kind === 'start' || kind === 'restart';
  const [roleBefore, roleAfter] = [isStart ? '' : nameRole(number), nameRole(number + 1)];
  const changes: ValueChange[] = [
    { what: 'role', ...(roleBefore !== '' && { before: roleBefore }), after: roleAfter },
    ...listVariableChanges(run, node, step),
    {
      what: 'leader',
      before: isStart ? null : belief.after(number).leader,
      after: belief.after(number + 1).leader,
    },
    ...listLogChanges(run, node, step),
  ];
  // A program keeps its role and its leader in variables of those names.
  const isListed = ({ what }: ValueChange): boolean => changes.some(({ name }) => name === what);
  const isColumn = ({ name }: ValueChange): boolean =>
    changes.some((column) => column.name?.toLowerCase() === name?.toLowerCase());
  const plain = isStart ? [] : listPlainChanges(run, node, step).filter((one) => !isColumn(one));
  return [...changes, ...plain].filter(
    (change) => change.before !== change.after && change.after !== '' && !isListed(change),
  );
}

/** Lists the timers that the event set and left running. */
export function listTimerChanges(run: RunView, { effects }: Step): readonly TimerChange[] {
  const running = new Map<string, { readonly name: string; readonly us: Micros }>();
  for (const effect of effects) {
    if (effect.do === 'setTimer') running.set(`${effect.name} ${effect.key}`, effect);
    if (effect.do === 'cancelTimer') running.delete(`${effect.name} ${effect.key}`);
  }
  return [...groupBy([...running.values()], ({ name, us }) => `${name} ${us}`).values()].map(
    (alike) => ({ name: getTimerName(run, alike[0]!.name), us: alike[0]!.us, count: alike.length }),
  );
}

type Variables = ReturnType<Presentation['variables']>;

/** A map with a value for each node would bury the one that changed. */
function splitMaps(variables: Variables): Variables {
  return variables.flatMap((one) => {
    const { name, value, shown = value, durable } = one;
    if (typeof shown !== 'object' || shown === null || Array.isArray(shown)) return one;
    return Object.entries(shown).map(([key, inner]) => ({
      name: `${name}[${key}]`,
      value: inner,
      durable,
    }));
  });
}

export const hasPlainState = (run: RunView, node: NodeId): boolean =>
  findPlainRules(run.scenario.algorithm)?.states !== undefined && !isWorkloadNode(run, node);

/** Lists the variables that changed, including those without a column in the Overview. */
export function listChangedVariables(
  run: RunView,
  node: NodeId,
  { before, after }: Step,
): readonly ValueChange[] {
  const { presentation } = run.algorithm;
  const { variables = presentation.variables } =
    presentation.kinds?.[run.world.node(node).kind] ?? {};
  const diffs =
    after === null
      ? []
      : diffVariables({ variables: (state) => splitMaps(variables(state)) }, after, before);
  const toLine = (text: string): string | null => toValue(text.replaceAll('\n', '; '));
  return diffs.flatMap(({ label, was, value }) =>
    was === null
      ? []
      : { what: 'variable', name: label, before: toLine(was), after: toLine(value) },
  );
}

export const listStoppedTimers = (run: RunView, { effects }: Step): readonly string[] => [
  ...new Set(
    effects.flatMap((one) => (one.do === 'cancelTimer' ? getTimerName(run, one.name) : [])),
  ),
];
