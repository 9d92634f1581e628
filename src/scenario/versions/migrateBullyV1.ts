/**
 * Migrates runs saved by version 1 of the Bully algorithm. Since version 2, a timeout takes two
 * events instead of one, so that messages with the same timestamp are handled first. Saved event
 * counts are translated by replaying the run. Otherwise, a crash placed right after a timeout would
 * happen before it.
 */
import { Kernel } from '../../engine/kernel';
import type { Algorithm, NodeId, Step } from '../../engine/protocol';
import { Trace } from '../../engine/packedTrace';
import { buildRunSpec } from '../buildRunSpec';
import type { ShareLinkContent, SimulatorVersions } from '../types';

const DEFERRAL_RULES: ReadonlySet<string> = new Set(['DL1', 'DL2']);

/**
 * Caps the replay so that opening a link cannot freeze the UI. Event counts beyond this limit are
 * not translated.
 */
const MAX_REPLAY_EVENTS = 100_000;

/** An `after` value that delays a command until all other events with its timestamp are handled. */
const AFTER_ALL_EVENTS = Number.MAX_SAFE_INTEGER;

export type MigratableRun = Pick<ShareLinkContent, 'scenario' | 'at'>;

type MigratedRun = MigratableRun & { readonly saved?: MigratableRun };

interface Deferral {
  readonly event: number;
  readonly node: NodeId | null;
  readonly timer: string | undefined;
}

function findDeferral({ event, node, effects }: Step): Deferral | null {
  if (!effects.some((effect) => effect.do === 'rule' && DEFERRAL_RULES.has(effect.id))) return null;
  const timer = effects.find((effect) => effect.do === 'setTimer')?.name;
  return { event: event.number, node, timer };
}

function isStillDue(kernel: Kernel, { node, timer }: Deferral): boolean {
  return kernel
    .pending()
    .some(
      (item) =>
        item.what === 'timer' &&
        item.node === node &&
        item.timer.name === timer &&
        item.dueUs === kernel.us,
    );
}

/** Translates the event counts of a run saved by Bully version 1. Returns any other run unchanged. */
export function migrateBullyEventCounts(
  run: MigratableRun,
  versions: SimulatorVersions | null,
  algorithm: Algorithm,
): MigratedRun {
  if (algorithm.id !== 'bully' || versions?.algorithm !== 1) return run;
  const { scenario, at } = run;
  const { commands, view } = scenario;
  const spec = buildRunSpec(scenario, algorithm);
  const kernel = new Kernel(spec);
  const deferrals: Deferral[] = [];
  /** Event number of each command that has fired, by command index. */
  const fired = new Map<number, number>();
  const onStep = (step: Step): void => {
    if (step.event.command !== null) fired.set(step.event.command, step.event.number);
    const deferral = findDeferral(step);
    if (deferral !== null) deferrals.push(deferral);
  };
  kernel.observe({ trace: new Trace(spec.actors.map(({ id }) => id)), facts: null, onStep });
  const stepWhile = (isNeeded: () => boolean): void => {
    while (kernel.events < MAX_REPLAY_EVENTS && isNeeded() && kernel.step());
  };

  const times = kernel.commandTimes();
  const queue = spec.commands
    .map(({ after }, index) => ({ index, after, us: times[index] ?? 0 }))
    .sort((a, b) => a.us - b.us || a.after - b.after);
  /** Translated `after` values, by command index. */
  const counts = new Map<number, number>();
  const applyCounts = (): void =>
    kernel.setCommands(
      spec.commands.map((one, index) => ({
        ...one,
        after: counts.get(index) ?? (one.after > 0 ? AFTER_ALL_EVENTS : 0),
      })),
    );
  applyCounts();

  /**
   * For each moved command, its event count in version 1 (`old`) and in the current version
   * (`now`).
   */
  const anchors: { readonly old: number; readonly now: number }[] = [];
  for (const { index, after, us } of queue.filter((command) => command.after > 0)) {
    stepWhile(() => (kernel.nextUs() ?? us) < us);
    if (kernel.nextUs() !== us || kernel.events >= MAX_REPLAY_EVENTS) break;
    const first = kernel.events - (kernel.us === us ? kernel.instantCount : 0);
    const commandsBefore = queue.filter((other) => other.us === us && other.after < after).length;
    // True while an event that preceded the command in version 1 has yet to happen. A timeout now
    // consists of two events, and both must come first.
    const isEarly = (): boolean => {
      const deferred = deferrals.filter(({ event }) => event >= first);
      return (
        kernel.events - first - deferred.length < after ||
        deferred.some(
          (one) => one.event - first < after - commandsBefore && isStillDue(kernel, one),
        )
      );
    };
    // If this timestamp has fewer events than in version 1, the command is executed after the last
    // of them.
    stepWhile(() => !fired.has(index) && isEarly());
    counts.set(index, Math.max(after, (fired.get(index) ?? kernel.events) - first));
    applyCounts();
    stepWhile(() => !fired.has(index));
    const oldFirst = first - deferrals.filter(({ event }) => event < first).length;
    anchors.push({ old: oldFirst + after + 1, now: kernel.events });
  }

  const translate = (count: number): number => {
    stepWhile(() => kernel.events - deferrals.length < count);
    const shifted = deferrals.reduce((sum, { event }) => (event < sum ? sum + 1 : sum), count);
    return Math.max(shifted, anchors.findLast(({ old }) => old <= count)?.now ?? 0);
  };
  const migrated: MigratableRun = {
    scenario: {
      ...scenario,
      ...(commands && {
        commands: commands.map((command, index) =>
          command.after === undefined
            ? command
            : { ...command, after: counts.get(index) ?? command.after },
        ),
      }),
      ...(view?.at !== undefined && { view: { ...view, at: translate(view.at) } }),
    },
    ...(at && { at: { ...at, event: translate(at.event) } }),
  };
  return deferrals.length === 0 ? run : { ...migrated, saved: { scenario, ...(at && { at }) } };
}
