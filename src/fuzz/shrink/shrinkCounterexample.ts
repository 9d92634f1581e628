/**
 * Shrinks a failing scenario while it violates the same property with the same verdict. It drops
 * commands and nodes, restores settings, simplifies commands and moves them earlier until nothing
 * helps, and rounds the times last.
 */
import { getNetworkDelayBounds } from '../../engine/network/networkDelay';
import type { Command, Micros } from '../../engine/protocol';
import { buildCommandSpec, buildRunSpec } from '../../scenario/buildRunSpec';
import { getTopologySpec, isRandomTopology } from '../../scenario/getTopologySpec';
import { getCandidateIds } from '../../scenario/expandNodeList';
import type { Scenario } from '../../scenario/types';
import { validateScenario } from '../../scenario/validation/validateScenario';
import { sortByTime } from '../generateTrial';
import { replayScenario } from '../search/judgedRun';
import { confirmViolation } from '../search/searchGoal';
import { getTimeScale } from '../search/timeScale';
import type { Counterexample, FoundViolation, ScenarioSize, SearchTarget } from '../search/types';
import { minimizeList } from './deltaDebugging';
import {
  cutAtViolation,
  isSameJson,
  MIN_SHRUNK_NODES,
  listEarlierSchedules,
  listMergedCommands,
  listRestoredSettings,
  listRounderForms,
  listSimplerForms,
  omitKey,
  resolveRoles,
} from './reductions';
import { removeNode } from '../../scenario/editing/removeNode';
import { MAX_LABEL_CODE_POINTS } from '../../scenario/limits';

/** Other seeds often reach the same violation sooner, or with one command fewer. */
const OTHER_SEEDS = ['1', '2', '3', '4', '5', '6', '7', '8'];
const MAX_ROUNDS = 6;
/** Shrinking stops after replaying about this many events. A time limit would not be deterministic. */
const MAX_REPLAYED_EVENTS = 400_000;

export function measureScenario(scenario: Scenario, events: number): ScenarioSize {
  const nodes = getCandidateIds(scenario.nodes).length;
  return { commands: scenario.commands?.length ?? 0, nodes, events };
}

/** True if no command sets a delay above the longest of the scenario's own. */
function hasUsualDelays(scenario: Scenario, maxUs: Micros): boolean {
  return (scenario.commands ?? []).every((command) => {
    const { delay } = buildCommandSpec(command, 0).rules ?? {};
    return delay === undefined || getNetworkDelayBounds(delay).max <= maxUs;
  });
}

class Shrinker {
  /** Set if the run has only usual delays. Rounding one up would add a fault that may not be allowed. */
  private readonly maxDelayUs: Micros | null;
  private readonly detectionMs: number;
  private replayedEvents = 0;

  constructor(
    private readonly target: SearchTarget,
    public scenario: Scenario,
    public violation: FoundViolation,
    private readonly baseline: Scenario,
    private readonly isSpent: () => boolean,
  ) {
    const spec = buildRunSpec(scenario, target.algorithm);
    const { max } = getNetworkDelayBounds(spec.link.delay);
    this.detectionMs = getTimeScale(spec).detectionMs;
    this.maxDelayUs = hasUsualDelays(scenario, max) ? max : null;
  }

  private get commands(): readonly Command[] {
    return this.scenario.commands ?? [];
  }

  shrink(): void {
    // Without an ID, a command's random stream depends on its position in the list.
    const named = this.commands.map((command, index) => ({ id: String(index), ...command }));
    this.tryCommands(sortByTime(named));
    this.cut();
    this.resolveRoles();
    this.pinRandomTopology();
    for (let round = 0; round < MAX_ROUNDS; round++) {
      const before = this.scenario;
      minimizeList(this.commands, (rest) => this.tryCommands(rest));
      this.dropNodes();
      this.dropEdges();
      this.repeat(() => listRestoredSettings(this.scenario, this.baseline));
      this.changeEachCommand(listSimplerForms);
      this.moveEarlier();
      this.repeat(() => listMergedCommands(this.scenario));
      this.tryOtherSeeds();
      this.cut();
      if (isSameJson(before, this.scenario)) this.dropCommandsWithOtherSeeds();
      if (isSameJson(before, this.scenario)) break;
    }
    // The remaining steps are few, and make the result readable however large it still is.
    this.replayedEvents = Math.min(this.replayedEvents, MAX_REPLAYED_EVENTS / 2);
    if (!this.tryCommands(this.commands.map((command) => omitKey(command, 'id')))) {
      this.changeEachCommand((command) => ('id' in command ? [omitKey(command, 'id')] : []));
    }
    this.changeEachCommand(listRounderForms, true);
    minimizeList(this.commands, (rest) => this.tryCommands(rest));
    this.cut();
    this.showAftermath();
  }

  /**
   * Adopts the candidate if it is valid and has the same violation, in at most `maxEvents` events.
   * Unless `keepsEnd` is set, it may take a little longer than the current scenario to get there.
   */
  private try(candidate: Scenario, maxEvents = Infinity, keepsEnd = false): boolean {
    if ((this.replayedEvents > MAX_REPLAYED_EVENTS || this.isSpent()) && !keepsEnd) return false;
    const { target, violation } = this;
    const untilMs = Math.ceil(violation.atMs + this.detectionMs);
    let scenario = keepsEnd ? candidate : { ...candidate, untilMs };
    if (!validateScenario(scenario, target.algorithm, 'link').ok) return false;
    if (this.maxDelayUs !== null && !hasUsualDelays(scenario, this.maxDelayUs)) return false;
    this.replayedEvents += violation.event + 1;
    let found = confirmViolation(target, scenario, violation.property);
    if (
      found !== null &&
      !keepsEnd &&
      (found.verdict !== violation.verdict || found.atMs >= untilMs)
    ) {
      // The extra time may have changed the verdict, or may be all that postponed the violation.
      const cut = { ...candidate, untilMs: Math.min(untilMs, this.scenario.untilMs ?? untilMs) };
      const sooner = confirmViolation(target, cut, violation.property);
      [scenario, found] = [cut, sooner];
    }
    if (found?.verdict !== violation.verdict || found.event >= maxEvents) return false;
    this.scenario = scenario;
    this.violation = found;
    return true;
  }

  private tryCommands(commands: readonly Command[], maxEvents?: number): boolean {
    return this.try({ ...this.scenario, commands }, maxEvents);
  }

  private tryFirst(candidates: Iterable<Scenario>, maxEvents?: number): boolean {
    for (const candidate of candidates) if (this.try(candidate, maxEvents)) return true;
    return false;
  }

  /** Adopts candidates for as long as one works. Each must be simpler, or this would not end. */
  private repeat(listCandidates: () => Iterable<Scenario>): void {
    while (this.tryFirst(listCandidates()));
  }

  private cut(): void {
    this.try(cutAtViolation(this.scenario, this.violation), Infinity, true);
    // A property that is judged at the end of the run reports that time, so search for the earliest.
    let lowMs = Math.floor(Number(this.commands.at(-1)?.atMs ?? 0));
    for (;;) {
      const { untilMs: highMs = 0 } = this.scenario;
      if (this.violation.atMs < highMs || highMs - lowMs <= Math.max(1, highMs / 50)) return;
      const untilMs = Math.ceil((lowMs + highMs) / 2);
      if (untilMs >= highMs) return;
      if (!this.try({ ...this.scenario, untilMs }, Infinity, true)) lowMs = untilMs;
    }
  }

  private resolveRoles(): void {
    const checks = { properties: [], recovery: false };
    const { facts } = replayScenario(this.scenario, this.target.algorithm, checks).run;
    this.tryCommands(this.commands.map((command, index) => resolveRoles(command, index, facts)));
  }

  private withSeeds(scenario: Scenario): readonly Scenario[] {
    return [scenario, ...OTHER_SEEDS.map((seed) => ({ ...scenario, seed }))];
  }

  /** Otherwise, removing a node or changing the seed would draw an unrelated graph. */
  private pinRandomTopology(): void {
    const { scenario } = this;
    if (!isRandomTopology(getTopologySpec(scenario, this.target.algorithm))) return;
    const edges = buildRunSpec(scenario, this.target.algorithm).topology?.edges;
    if (edges !== undefined) this.try({ ...scenario, topology: { edges } });
  }

  /** `try` rejects a graph that is no longer connected. */
  private dropEdges(): void {
    const { topology } = this.scenario;
    if (topology === undefined || !('edges' in topology)) return;
    minimizeList(topology.edges, (edges) => this.try({ ...this.scenario, topology: { edges } }));
  }

  private dropNodes(): void {
    this.repeat(() => {
      const { scenario } = this;
      const all = getCandidateIds(scenario.nodes).reverse();
      if (all.length <= MIN_SHRUNK_NODES) return [];
      const ids = all.filter((id) => !this.target.keptNodes?.includes(id));
      const smaller = ids.map((id) => removeNode(scenario, id));
      const named =
        typeof scenario.nodes === 'number' ? ids.map((id) => removeNode(scenario, id, true)) : [];
      return [...smaller, ...smaller.flatMap((one) => this.withSeeds(one).slice(1)), ...named];
    });
  }

  private changeEachCommand(
    listForms: (command: Command) => Iterable<Command>,
    keepsShort = false,
  ): void {
    const maxEvents = keepsShort ? 1.2 * this.violation.event + 3 : Infinity;
    for (let index = 0; index < this.commands.length; index++) {
      const isAdopted = (form: Command): boolean => {
        const commands = this.commands.map((one, at) => (at === index ? form : one));
        return isSameJson(sortByTime(commands), commands) && this.tryCommands(commands, maxEvents);
      };
      while ([...listForms(this.commands[index] as Command)].some(isAdopted));
    }
  }

  private moveEarlier(): void {
    for (let index = 0; index < this.commands.length; index++) {
      while (this.tryFirst(listEarlierSchedules(this.scenario, index), this.violation.event + 1));
    }
  }

  private tryOtherSeeds(): void {
    for (const seed of OTHER_SEEDS) this.try({ ...this.scenario, seed }, this.violation.event);
  }

  private dropCommandsWithOtherSeeds(): void {
    const { scenario, commands } = this;
    const candidates = commands.flatMap((command) =>
      this.withSeeds({ ...scenario, commands: commands.filter((one) => one !== command) }),
    );
    this.tryFirst(candidates, 2 * this.violation.event);
  }

  /** Lets the run continue briefly, so that a viewer sees the state after the violation. */
  private showAftermath(): void {
    const { scenario, violation } = this;
    if (violation.atMs >= (scenario.untilMs ?? 0)) return;
    const untilMs = Math.ceil(violation.atMs + this.detectionMs);
    this.try({ ...scenario, untilMs }, violation.event + 1, true);
  }
}

/** Names a counterexample by what goes wrong. A property's ID means nothing to a reader. */
function nameCounterexample({ algorithm: { bug } }: SearchTarget, found: FoundViolation): string {
  if (bug?.property === found.property) return `Counterexample: ${bug.consequence}`;
  const name = `Counterexample to “${found.claim.replace(/\.$/, '')}”`;
  return name.length > MAX_LABEL_CODE_POINTS ? 'Counterexample' : name;
}

/**
 * `scenario` must have an end time and show `violation`. Settings that differ from those of
 * `baseline` are restored where the violation does not depend on them. Shrinking ends early once `isSpent`.
 */
export function shrinkCounterexample(
  target: SearchTarget,
  scenario: Scenario,
  violation: FoundViolation,
  baseline: Scenario,
  isSpent = (): boolean => false,
): Counterexample {
  const shrinker = new Shrinker(target, scenario, violation, baseline, isSpent);
  shrinker.shrink();
  const found = shrinker.violation;
  const isProperty = target.properties.some(({ id }) => id === found.property);
  const { run } = replayScenario(shrinker.scenario, target.algorithm, {
    properties: [],
    recovery: false,
  });
  const eventMs =
    found.event < run.trace.length ? run.trace.timeUs(found.event) / 1000 : found.atMs;
  const shown: Scenario = {
    ...shrinker.scenario,
    name: nameCounterexample(target, found),
    ...(isProperty && { point: { when: 'broken', afterMs: eventMs } }),
    view: { at: found.event + 1, explain: found.property },
  };
  const checked = validateScenario(shown, target.algorithm, 'link');
  if (!checked.ok) {
    const problems = checked.problems.map(({ path, problem }) => `${path}: ${problem}`);
    throw new Error(`The counterexample is not a valid scenario. ${problems.join(' ')}`);
  }
  return {
    ...found,
    before: measureScenario(scenario, violation.event + 1),
    after: measureScenario(checked.value, found.event + 1),
    scenario: checked.value,
  };
}
