/**
 * Resolves a command's targets: node IDs, or roles that are looked up when the command is executed.
 */
import { RandomStream } from '../../lib/seededRandomStream';
import { findNodeStillDown } from '../nodes/initiallyDownNodes';
import {
  findLastNaming,
  findStartingLeader,
  findTargetLeader,
  listFollowers,
} from '../nodes/nodeRoles';
import { findLockHolder } from '../lockHolder';
import type { CommandTarget, CommandTargets, NodeId } from '../protocol';
import type { Actor } from '../nodes/simulatedNode';
import type { CommandSkipReason } from './skipReasons';
import type { CommandSpec } from '../types/runSpec';
import type { World } from '../simulationState';

/**
 * The outcome of a command: the nodes and the message that it affected, or the reason it was
 * skipped.
 */
export type CommandResult =
  | CommandSkipReason
  | { readonly actors: readonly Actor[]; readonly message?: number };

/**
 * Creates a command's random stream. The first draw picks its time, and later draws pick its
 * targets.
 */
export function createCommandRandomStream(seed: string, spec: CommandSpec): RandomStream {
  return new RandomStream(`${seed}/command:${spec.key}`);
}

/**
 * Finds the nodes that one command applies to, and remembers which nodes it has already selected.
 */
export class CommandTargetResolver {
  private readonly named = new Set<number>();
  /** The nodes selected so far, other than by `rest`. */
  readonly singledOut: NodeId[] = [];
  /** Created lazily, because most commands name their nodes and need no randomness. */
  private cachedStream: RandomStream | null = null;

  constructor(
    private readonly world: World,
    private readonly spec: CommandSpec,
  ) {}

  private get stream(): RandomStream {
    if (this.cachedStream === null) {
      this.cachedStream = createCommandRandomStream(this.world.spec.seed, this.spec);
      this.cachedStream.draw();
    }
    return this.cachedStream;
  }

  /**
   * Returns the targeted nodes in the order given. If there are none, returns the reason to skip
   * the command.
   */
  find(targets: CommandTargets): readonly Actor[] | CommandSkipReason {
    const list = typeof targets === 'string' ? [targets] : targets;
    const found: Actor[] = [];
    for (const target of list) {
      const matches = this.findOne(target);
      if (typeof matches === 'string') return matches;
      for (const actor of matches) this.named.add(actor.index);
      if (target !== 'rest') this.singledOut.push(...matches.map(({ id }) => id));
      found.push(...matches);
    }
    return found.length === 0 ? 'noTarget' : found;
  }

  /** Applies `act` to each target. The command is skipped only if it applies to none of them. */
  each(targets: CommandTargets, act: (actor: Actor) => CommandSkipReason | null): CommandResult {
    const found = this.find(targets);
    if (typeof found === 'string') return found;
    let why: CommandSkipReason = 'noTarget';
    const done = found.filter((actor) => {
      const skipReason = act(actor);
      if (skipReason !== null) why = skipReason;
      return skipReason === null;
    });
    return done.length === 0 ? why : { actors: done };
  }

  /** Returns the next random number in [0, 1) from the command's stream. */
  draw(): number {
    return this.stream.draw();
  }

  private findOne(target: CommandTarget): readonly Actor[] | CommandSkipReason {
    const { spec, view } = this.world;
    switch (target) {
      case 'leader':
        return this.select(findTargetLeader(view, spec.initial.state?.leader), 'noLeader');
      case 'store-leader':
        return this.select(spec.algorithm.storeLeader?.(view), 'noLeader');
      case 'lock:holder': {
        const holder = findLockHolder(spec.algorithm, view);
        return holder === undefined ? this.findOne('leader') : this.select(holder, 'noLeader');
      }
      case 'follower':
      case 'any':
        return this.pickRandom(target);
      case 'crashed': {
        const last = this.world.actors[this.world.lastCrashed];
        const crashed = last?.up === false ? last : findNodeStillDown(this.world);
        return crashed === undefined ? 'noCrashed' : [crashed];
      }
      case 'rest':
        return this.world.actors.filter((actor) => !this.named.has(actor.index));
      default:
        return this.select(target.includes(':') ? this.findByRank(target) : target, 'noTarget');
    }
  }

  private select(
    id: NodeId | null | undefined,
    otherwise: CommandSkipReason,
  ): readonly Actor[] | CommandSkipReason {
    const actor = this.world.actors[this.world.view.indexOf(id ?? '')];
    return actor === undefined ? otherwise : [actor];
  }

  /** Resolves `follower:K`, `target:COMMAND` and `target:COMMAND:K`. */
  private findByRank(target: string): NodeId | undefined {
    const { spec, view } = this.world;
    const [role, name, rank = '1'] = target.split(':');
    return role === 'target'
      ? findLastNaming(view, ({ key }) => key === name)?.nodes[Number(rank) - 1]
      : listFollowers(view, findTargetLeader(view, spec.initial.state?.leader))[Number(name) - 1];
  }

  /**
   * Picks a random running candidate that the command has not selected yet. Always consumes exactly
   * one random number.
   */
  private pickRandom(target: 'follower' | 'any'): readonly Actor[] | CommandSkipReason {
    const draw = this.stream.draw();
    const startingLeader = findStartingLeader(
      this.world.view,
      this.world.spec.initial.state?.leader,
    );
    const eligible = this.world.actors.filter(
      (actor) =>
        actor.candidate &&
        actor.up &&
        !this.named.has(actor.index) &&
        (target === 'any' || (actor.leader !== actor.id && actor.id !== startingLeader)),
    );
    const chosen = eligible[Math.floor(draw * eligible.length)];
    return chosen === undefined ? 'noTarget' : [chosen];
  }
}
