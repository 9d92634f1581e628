/**
 * A session that wraps several runs with one playhead. Seeks and commands apply to all runs, and
 * reads return the first. This lets a comparison use the same controls as a single run.
 */
import { holdsMessages } from '../../../session/moves/playedMoves';
import type { CommandAction, Micros } from '../../../engine/protocol';
import { getRunEndUs } from '../../../scenario/editing/commandTimeShift';
import type { RunPosition } from '../../../session/matchPosition';
import { compareRunPositions, seekToMatch, shareInstant } from '../../../session/matchPosition';
import { seekSessionToPosition } from '../../../session/seekSessionToPosition';
import type {
  UserActionResult,
  UndoableChange,
  Playhead,
  RunEndInfo,
  Session,
} from '../../../session/types';
import { adaptIntent, canApplyIntent, recordIntent } from '../../../session/commands/faultIntent';
import { areBugTwins } from '../../../scenario/bugSettings';
import { skipStartupEvents } from '../../state/player/seekToStart';
import { toPosition } from '../../state/player/stepFinders';

export class CombinedSession implements Session {
  readonly first: Session;
  readonly savedAs = null;
  readonly isOwnWork = false;

  /** Moves every run's playhead to the time of the run that is furthest ahead. */
  constructor(readonly runs: readonly Session[]) {
    const [first] = runs;
    if (first === undefined) throw new Error('There are no runs to combine');
    this.first = first;
    const unplayed = runs.slice(1).filter(({ playhead }) => playhead.event === 0);
    this.alignPlayheads(Math.max(...runs.map(({ playhead }) => playhead.us)));
    // A run that has not begun has no position of its own among simultaneous events.
    if (first.playhead.us > 0 || holdsMessages(first))
      for (const run of unplayed) seekToMatch(run, first);
  }

  /** A run that is already at the time `us` keeps its position among simultaneous events. */
  private alignPlayheads(us: Micros): void {
    for (const run of this.runs) if (run.playhead.us !== us) run.seekUs(us);
  }

  /** All runs stop where the first run's scenario ends. */
  private clampToEnd(us: Micros): Micros {
    return Math.min(us, getRunEndUs(this.first.scenario) ?? Infinity);
  }

  advanceTo(goalUs: Micros, eventsMax: number): boolean {
    const us = this.clampToEnd(goalUs);
    const late = this.runs.filter((run) => !run.advanceTo(us, eventsMax));
    if (late.length > 0) this.alignPlayheads(Math.min(...late.map(({ playhead }) => playhead.us)));
    return late.length === 0;
  }

  computeTo(goalUs: Micros, eventsMax: number): boolean {
    const us = this.clampToEnd(goalUs);
    // Use `filter` rather than `every`, which would short-circuit, because each run must make
    // progress.
    return this.runs.filter((run) => !run.computeTo(us, eventsMax)).length === 0;
  }

  seekUs(us: Micros): void {
    for (const run of this.runs) run.seekUs(this.clampToEnd(us));
  }

  seekEvent(event: number): void {
    this.seekIn(this.first, event);
  }

  /** Seeks one run to one of its events, or to the time `us` after it, and the others to the same place. */
  seekIn(run: Session, event: number, us = 0): void {
    seekSessionToPosition(run, { event, us });
    for (const other of this.runs.filter((one) => one !== run)) {
      seekToMatch(other, run);
      skipStartupEvents(other);
    }
  }

  /** Like `seekIn`, but no run moves against the direction `by`, or the next step would undo this one. */
  stepTo({ run, event, us }: RunPosition, by: 1 | -1): void {
    const before = this.runs.map(({ playhead }) => playhead);
    this.seekIn(run, event, us);
    for (const [index, one] of this.runs.entries()) {
      const was = before[index]!;
      if (was.us === us && by * (one.playhead.event - was.event) < 0)
        seekSessionToPosition(one, was);
    }
  }

  /** Steps the run whose next event is earliest. */
  stepForward(): boolean {
    const candidates = this.runs
      .flatMap((run) => {
        const before = run.playhead;
        const after = run.stepForward() ? { run, ...run.playhead } : null;
        seekSessionToPosition(run, before);
        return after !== null && after.us <= this.clampToEnd(Infinity) ? after : [];
      })
      .sort(compareRunPositions);
    const [next] = candidates;
    if (next === undefined) return false;
    for (const one of candidates) if (isSameEvent(one, next)) one.run.stepForward();
    for (const run of this.runs) if (run.playhead.us !== next.us) seekToMatch(run, next.run);
    return true;
  }

  /** Steps back the run whose last event is latest. */
  stepBack(): boolean {
    const listLastEvents = (): readonly RunPosition[] =>
      this.runs
        .filter(({ playhead }) => playhead.event > 0)
        .map((run) => ({ run, ...toPosition(run, run.playhead.event) }))
        .sort((a, b) => compareRunPositions(b, a));
    const candidates = listLastEvents();
    const [latest] = candidates;
    if (latest === undefined) return false;
    for (const one of candidates) if (isSameEvent(one, latest)) one.run.stepBack();
    const us = listLastEvents()[0]?.us ?? 0;
    for (const run of this.runs) {
      if (run.playhead.us > us) run.seekUs(us);
      else run.advanceTo(us, 0);
    }
    return true;
  }

  forgetFrom(place: Playhead): void {
    this.first.forgetFrom(place);
  }

  /** Returns the intent of an action on `run`, or null if one of the runs cannot take it. */
  findIntent(run: Session, command: CommandAction): CommandAction | null {
    const [first, second, third] = this.runs;
    // A bug and its correct twin get the very same commands.
    const areTwins = second && !third && areBugTwins(first!.scenario, second.scenario);
    const intent = areTwins ? command : recordIntent(command, run);
    if (!this.runs.every((one) => canApplyIntent(intent, one.toScenario(), one.algorithm)))
      return null;
    return intent;
  }

  /** Applies the intent of an action on `run` to every run. If one cannot take it, applies nothing and returns null. */
  applyToAll(
    run: Session,
    command: CommandAction,
    roomUs?: Micros,
  ): readonly UserActionResult[] | null {
    const intent = this.findIntent(run, command);
    return intent && this.runs.map((one) => one.act(adaptIntent(intent, run, one), roomUs));
  }

  act(command: CommandAction, roomUs?: Micros): UserActionResult {
    const result = this.applyToAll(this.first, command, roomUs)?.[0];
    if (result === undefined) throw new Error(`Not every cluster supports ${command.do}`);
    return result;
  }

  undo(): UndoableChange | null {
    return this.canUndo ? (this.runs.map((run) => run.undo())[0] ?? null) : null;
  }

  redo(): UndoableChange | null {
    return this.canRedo ? (this.runs.map((run) => run.redo())[0] ?? null) : null;
  }

  /** Only commands applied to all runs can be undone. The first run may have a longer history. */
  get canUndo(): boolean {
    return this.runs.every((run) => run.canUndo);
  }
  get canRedo(): boolean {
    return this.runs.every((run) => run.canRedo);
  }

  amend(): boolean {
    throw new Error('Actions in a comparison can only be changed with Undo');
  }

  annotate(): void {
    throw new Error('A comparison has no name or comments');
  }

  bookmark(): () => void {
    throw new Error('Only a single run can be bookmarked');
  }

  open(): void {
    throw new Error('Exit the comparison before opening another run');
  }

  /** Null until all runs have ended, or the first has reached its scenario's end. */
  get ended(): RunEndInfo | null {
    if (this.first.ended?.reason === 'until') return this.first.ended;
    const ends = this.runs.map((run) => run.ended);
    return ends.reduce((last, end) =>
      last === null || end === null ? null : end.us > last.us ? end : last,
    );
  }
  get scenario(): Session['scenario'] {
    return this.first.scenario;
  }
  get algorithm(): Session['algorithm'] {
    return this.first.algorithm;
  }
  get params(): Session['params'] {
    return this.first.params;
  }
  get world(): Session['world'] {
    return this.first.world;
  }
  get playhead(): Session['playhead'] {
    return this.first.playhead;
  }
  get frontier(): Session['frontier'] {
    return this.first.frontier;
  }
  get runId(): number {
    return this.first.runId;
  }
  get furthestPlayed(): number {
    return this.first.furthestPlayed;
  }
  get trace(): Session['trace'] {
    return this.first.trace;
  }
  get facts(): Session['facts'] {
    return this.first.facts;
  }
  get journalChanges(): Session['journalChanges'] {
    return this.first.journalChanges;
  }
  get statusChanges(): Session['statusChanges'] {
    return this.first.statusChanges;
  }
  get deviations(): Session['deviations'] {
    return this.first.deviations;
  }
  get leadershipPeriods(): Session['leadershipPeriods'] {
    return this.first.leadershipPeriods;
  }
  get elections(): Session['elections'] {
    return this.first.elections;
  }
  get selfBeliefs(): Session['selfBeliefs'] {
    return this.first.selfBeliefs;
  }
  get commands(): Session['commands'] {
    return this.first.commands;
  }
  get dropped(): Session['dropped'] {
    return this.first.dropped;
  }
  get delayUs(): Session['delayUs'] {
    return this.first.delayUs;
  }
  get revision(): number {
    return this.first.revision;
  }
  findings: Session['findings'] = () => this.first.findings();
  flights: Session['flights'] = () => this.first.flights();
  pending: Session['pending'] = () => this.first.pending();
  step: Session['step'] = (event) => this.first.step(event);
  message: Session['message'] = (sent) => this.first.message(sent);
  hashAt: Session['hashAt'] = (event) => this.first.hashAt(event);
  toScenario: Session['toScenario'] = () => this.first.toScenario();
  toLink: Session['toLink'] = () => this.first.toLink();
}

/** A bug and its twin take their common events together. */
const isSameEvent = (a: RunPosition, b: RunPosition): boolean =>
  a === b ||
  (areBugTwins(a.run.scenario, b.run.scenario) &&
    shareInstant(a.run, b.run, a.us) &&
    compareRunPositions(a, b) === 0);
