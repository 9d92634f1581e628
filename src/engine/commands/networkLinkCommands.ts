/** Commands that act on network links: partitions, cuts, message blocks and link settings. */
import type { Actor } from '../nodes/simulatedNode';
import { getNetworkDelayBounds } from '../network/networkDelay';
import type { MessageDropFilter } from '../network/networkLinks';
import type { NetworkLinkSpec } from '../types/runSpec';
import type { CommandAction, LinkSettingsChange, NetworkLinkSettings } from '../protocol';
import type { CommandResult, CommandTargetResolver } from './commandTargetResolver';
import type { World } from '../simulationState';

type CommandOf<W extends CommandAction['do']> = Extract<CommandAction, { do: W }>;
/** A `set` command that changes network or link settings. */
type LinkSettingsCommand = Exclude<CommandOf<'set'>, { params: object } | { disk: object }>;

export class LinkCommands {
  constructor(private readonly world: World) {}

  partition(
    groups: CommandOf<'partition'>['groups'],
    finder: CommandTargetResolver,
  ): CommandResult {
    const { world } = this;
    // Candidates that the command does not list form one more side of the partition. Unlisted
    // non-candidates can reach every side.
    const groupOf: (number | null)[] = world.actors.map(({ candidate }) => (candidate ? -1 : null));
    const affected: Actor[] = [];
    for (const [number, targets] of groups.entries()) {
      const found = finder.find(targets);
      if (found === 'noTarget' && targets.includes('rest')) continue;
      if (typeof found === 'string') return found;
      for (const actor of found) groupOf[actor.index] = number;
      affected.push(...found);
    }
    if (new Set(groupOf.filter((group) => group !== null)).size < 2) return 'tooFewGroups';
    world.links.partition(groupOf);
    this.linksChanged();
    return { actors: affected };
  }

  heal(): CommandResult {
    const { world } = this;
    const isCut = world.links.getCutLinkNames().size > 0;
    const isBlocked = world.links.blocked().length > 0;
    if (!isCut && !isBlocked) return 'nothingCut';
    world.links.heal();
    if (isCut) this.linksChanged();
    if (isBlocked) world.fact({ fact: 'blocks', blocked: [] });
    return { actors: world.actors };
  }

  cutOrJoin(command: CommandOf<'cut' | 'join'>, finder: CommandTargetResolver): CommandResult {
    const ends = this.linksBetween(command, finder);
    if (typeof ends === 'string') return ends;
    const { links } = this.world;
    const cut = command.do === 'cut';
    let changed = false;
    for (const [a, b] of ends.links) {
      if (links.isCut(a.index, b.index) === cut) continue;
      links.setCut(a.index, b.index, cut);
      changed = true;
    }
    if (!changed) return cut ? 'noTarget' : 'nothingCut';
    this.linksChanged();
    return { actors: ends.actors };
  }

  /**
   * Resolves the directed links from `from` to `to`, including the reverse links unless `oneWay` is
   * set.
   */
  private linksBetween(
    { from: senders, to: receivers, oneWay }: Pick<LinkSettingsChange, 'from' | 'to' | 'oneWay'>,
    finder: CommandTargetResolver,
  ):
    | Exclude<CommandResult, object>
    | { readonly actors: readonly Actor[]; readonly links: readonly (readonly [Actor, Actor])[] } {
    const from = finder.find(senders);
    if (typeof from === 'string') return from;
    const to = finder.find(receivers);
    if (typeof to === 'string') return to;
    const links: (readonly [Actor, Actor])[] = [];
    for (const a of from) {
      for (const b of to) {
        if (!this.world.links.hasEdge(a.index, b.index)) continue;
        links.push([a, b]);
        if (oneWay !== true) links.push([b, a]);
      }
    }
    const actors = [...new Set([...from, ...to])];
    if (this.world.links.topology === null) return { actors, links };
    if (links.length === 0) return 'noEdge';
    return { actors: actors.filter((actor) => links.some((link) => link.includes(actor))), links };
  }

  private linksChanged(): void {
    const { world } = this;
    world.leadershipDirty = true;
    world.fact({
      fact: 'links',
      groups: world.links.groups(),
      cuts: world.links.getCutLinkNames(),
    });
  }

  block(command: CommandOf<'block' | 'unblock'>, finder: CommandTargetResolver): CommandResult {
    const from = command.from === undefined ? null : finder.find(command.from);
    if (typeof from === 'string') return from;
    const to = command.to === undefined ? null : finder.find(command.to);
    if (typeof to === 'string') return to;
    const indices = (actors: readonly Actor[] | null): readonly number[] | null =>
      actors === null ? null : actors.map((actor) => actor.index);
    const block: MessageDropFilter = { types: command.types, from: indices(from), to: indices(to) };
    const { world } = this;
    if (command.do === 'block') world.links.addBlock(block);
    else if (!world.links.removeBlocks(block)) return 'nothingBlocked';
    world.fact({ fact: 'blocks', blocked: world.links.blocked() });
    return { actors: [...new Set([...(from ?? []), ...(to ?? [])])] };
  }

  /** Changes link settings for future sends. Messages already in flight are unaffected. */
  set(
    command: LinkSettingsCommand,
    spec: Partial<NetworkLinkSpec>,
    finder: CommandTargetResolver,
  ): CommandResult {
    const { world } = this;
    if ('network' in command) {
      this.setRules(null, command.network, spec);
      return { actors: world.actors };
    }
    const { from, to, oneWay = false, ...rules } = command.link;
    const ends = this.linksBetween({ from, to, oneWay }, finder);
    if (typeof ends === 'string') return ends;
    if (ends.links.length === 0) return 'noTarget';
    const size = world.actors.length;
    this.setRules(
      ends.links.map(([a, b]) => a.index * size + b.index),
      rules,
      spec,
    );
    return { actors: ends.actors };
  }

  /**
   * Applies new link settings. `rules` and `spec` are the same settings, in the scenario's format
   * and in the kernel's.
   */
  private setRules(
    links: readonly number[] | null,
    rules: NetworkLinkSettings,
    spec: Partial<NetworkLinkSpec>,
  ): void {
    const { world } = this;
    world.links.setRules(links, spec);
    const named = links?.map((link) => world.links.nameOf(link)) ?? null;
    const delay = spec.delay === undefined ? {} : { delayUs: getNetworkDelayBounds(spec.delay) };
    world.fact({ fact: 'rules', links: named, rules, ...delay });
  }
}
