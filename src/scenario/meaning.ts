/**
 * Semantic validation across the fields of a scenario: unknown node IDs, duplicate IDs and
 * impossible delay distributions. Valid but unwise values are accepted. Algorithm compatibility is
 * checked separately.
 */
import type { NodeId } from '../engine/protocol';
import type { Command, LinkRules, Network, Problem, Scenario, Targets } from './types';
import type { PathStep } from './problems';
import { NODES_MAX, PROBLEMS_MAX } from './limits';
import { oneOf, problemAt, quote } from './problems';
import { ROLES, STORE_LEADER } from './fields';
import { misfitOf } from './conditionShape';
import { askNearest } from './nearest';
import { messageEnds } from './linkShape';
import { nodeIds, nodePriorities } from './nodes';

/** Collects validation problems, up to the reporting limit. */
export class Findings {
  readonly problems: Problem[] = [];

  add(path: readonly PathStep[], problem: string, hint: string): void {
    if (this.problems.length < PROBLEMS_MAX) this.problems.push(problemAt(path, problem, hint));
  }
}

/**
 * Matches IDs that an algorithm might give to its additional nodes. Used when the algorithm is not
 * loaded yet.
 */
const OTHER_NODE = /^[a-mo-z]\d{1,2}$/;

class Checker {
  private readonly candidates: ReadonlySet<string>;
  private readonly known: ReadonlySet<string>;
  private readonly hint: string;

  constructor(
    private readonly scenario: Scenario,
    private readonly found: Findings,
    private readonly otherNodes: readonly NodeId[] | null,
  ) {
    const ids = nodeIds(scenario.nodes);
    this.candidates = new Set(ids);
    this.known = new Set([...ids, ...(otherNodes ?? [])]);
    this.hint = `Use ${oneOf([...this.known])}.`;
  }

  all(): void {
    const { network, disk, clocks, initial, commands, view } = this.scenario;
    this.nodes();
    this.guests();
    if (network !== undefined) this.network(network);
    this.keys(clocks, ['clocks']);
    this.keys(disk?.nodes, ['disk', 'nodes']);
    for (const id of Object.keys(initial?.logs ?? {})) {
      this.candidate(id, ['initial', 'logs', id]);
    }
    this.candidate(initial?.leader, ['initial', 'leader']);
    this.logs();
    this.keys(view?.seats, ['view', 'seats']);
    this.node(view?.select, ['view', 'select']);
    if (view?.windowMs !== undefined && view.windowMs[0] >= view.windowMs[1]) {
      const problem = 'The time window must end after it starts.';
      this.found.add(['view', 'windowMs'], problem, 'Put the earlier time first.');
    }
    this.point();
    this.commandIds();
    for (const [index, command] of (commands ?? []).entries()) {
      this.command(command, ['commands', index]);
    }
  }

  /**
   * Checks that the nodes added by the algorithm or workload have unused IDs and fit within the
   * node limit.
   */
  private guests(): void {
    const otherNodes = this.otherNodes ?? [];
    const who =
      this.scenario.workload === undefined ? 'the algorithm' : 'the algorithm or its workload';
    const taken = otherNodes.find((id) => this.candidates.has(id));
    if (taken !== undefined) {
      const problem = `The ID ${taken} is already used by a node that ${who} adds.`;
      this.found.add(['nodes'], problem, 'Rename your node.');
    }
    const count = this.candidates.size + otherNodes.length;
    if (otherNodes.length > 0 && count > NODES_MAX) {
      const problem = `The scenario has ${count} nodes, including those added by ${who}.`;
      this.found.add(['nodes'], problem, `Use at most ${NODES_MAX} nodes in total.`);
    }
  }

  private nodes(): void {
    const { nodes } = this.scenario;
    if (typeof nodes === 'number') return;
    const ids = new Set<string>();
    const priorities = new Map<number, NodeId>();
    for (const [index, priority] of nodePriorities(nodes).entries()) {
      const id = nodes[index]?.id ?? '';
      if (ids.has(id)) {
        this.found.add(
          ['nodes', index, 'id'],
          `Two nodes have the ID ${id}.`,
          'Rename one of them.',
        );
      }
      ids.add(id);
      const other = priorities.get(priority);
      if (other !== undefined) {
        const hint =
          'Give each node a unique priority. The default priority is its position in the list.';
        const problem = `${other} and ${id} have the same priority (${priority}).`;
        this.found.add(['nodes', index, 'priority'], problem, hint);
      }
      priorities.set(priority, id);
    }
  }

  private point(): void {
    const { point } = this.scenario;
    if (point === undefined) return;
    const { node = [] } = point;
    if (typeof node === 'string') this.node(node, ['point', 'node']);
    else for (const [index, id] of node.entries()) this.node(id, ['point', 'node', index]);
    const misfit = misfitOf(point);
    if (misfit !== null) this.found.add(['point', misfit.key], misfit.problem, misfit.hint);
  }

  private network(network: Network): void {
    this.curve(network, ['network']);
    for (const [name, rules] of Object.entries(network.links ?? {})) {
      const path = ['network', 'links', name];
      const [from = '', to = ''] = name.split('>');
      this.node(from, path);
      this.node(to, path);
      if (from === to) {
        this.found.add(
          path,
          'A network link must connect two different nodes.',
          'Remove this link.',
        );
      }
      this.curve(rules, path);
    }
  }

  private curve({ delayMs }: LinkRules, path: readonly PathStep[]): void {
    if (typeof delayMs !== 'object' || !('dist' in delayMs)) return;
    const { p50, p99, min } = delayMs;
    if (p99 <= p50) {
      const problem = `The 99th percentile delay (${p99} ms) must be greater than the median (${p50} ms).`;
      this.found.add([...path, 'delayMs', 'p99'], problem, 'Make p99 greater than p50.');
    }
    if (min > p50) {
      const problem = `The minimum delay (${min} ms) is greater than the median (${p50} ms).`;
      this.found.add([...path, 'delayMs', 'min'], problem, 'Make min less than or equal to p50.');
    }
  }

  /**
   * Checks that the initial logs could result from a real run: terms never decrease, and logs that
   * have the same term at an index are identical up to that index (Raft's Log Matching property).
   */
  private logs(): void {
    const before = new Map<string, { readonly term: number; readonly node: NodeId }>();
    for (const [node, terms] of Object.entries(this.scenario.initial?.logs ?? {})) {
      const at = terms.findIndex((term, index) => index > 0 && term < (terms[index - 1] ?? 0));
      if (at >= 0) {
        const path = ['initial', 'logs', node, at];
        this.found.add(path, 'Terms in a log cannot decrease.', 'Sort the entries by term.');
        continue;
      }
      for (const [index, term] of terms.entries()) {
        const previous = terms[index - 1] ?? 0;
        const known = before.get(`${index} ${term}`);
        if (known === undefined) {
          before.set(`${index} ${term}`, { term: previous, node });
        } else if (known.term !== previous) {
          const problem = `${known.node} and ${node} both have term ${term} at index ${index + 1}, but their earlier entries differ.`;
          const hint =
            'This violates the Log Matching property. Make the earlier entries identical, or change the term in one log.';
          this.found.add(['initial', 'logs', node, index], problem, hint);
          break;
        }
      }
    }
  }

  private commandIds(): void {
    const seen = new Map<string, number>();
    for (const [index, { id }] of (this.scenario.commands ?? []).entries()) {
      if (id === undefined) continue;
      const first = seen.get(id);
      if (first === undefined) {
        seen.set(id, index);
      } else {
        const problem = `The ID ${quote(id)} is already used by commands[${first}].`;
        this.found.add(['commands', index, 'id'], problem, 'Rename one of the two commands.');
      }
    }
  }

  private command(command: Command, path: readonly PathStep[]): void {
    switch (command.do) {
      case 'heal':
      case 'unhold':
        return;
      case 'partition':
        return this.groups(command.groups, [...path, 'groups']);
      case 'cut':
      case 'join':
        return this.ends(command, path);
      case 'block':
      case 'unblock':
        if (command.from !== undefined) this.targets(command.from, [...path, 'from']);
        if (command.to !== undefined) this.targets(command.to, [...path, 'to']);
        return;
      case 'drop':
      case 'duplicate':
      case 'delay':
      case 'deliver':
        return this.message(command.message, [...path, 'message']);
      case 'choose':
        if ('message' in command) this.message(command.message, [...path, 'message']);
        else this.targets(command.node, [...path, 'node']);
        return;
      case 'hold':
        if (command.nodes !== undefined) this.targets(command.nodes, [...path, 'nodes']);
        return;
      case 'set':
        return this.set(command, path);
      default:
        return this.targets(command.node, [...path, 'node']);
    }
  }

  private set(command: Command & { do: 'set' }, path: readonly PathStep[]): void {
    if ('network' in command) this.curve(command.network, [...path, 'network']);
    if ('disk' in command) this.targets(command.disk.node, [...path, 'disk', 'node']);
    if (!('link' in command)) return;
    this.ends(command.link, [...path, 'link']);
    this.curve(command.link, [...path, 'link']);
  }

  private ends({ from, to }: { from: Targets; to: Targets }, path: readonly PathStep[]): void {
    this.targets(from, [...path, 'from']);
    this.targets(to, [...path, 'to']);
    if (typeof from === 'string' && from === to && this.known.has(from)) {
      this.found.add(path, 'A node has no network link to itself.', 'Specify two different nodes.');
    }
  }

  private message(name: string, path: readonly PathStep[]): void {
    const [from, to] = messageEnds(name) ?? [];
    this.node(from, path);
    this.node(to, path);
    if (from === to) {
      const hint = 'Specify a message between two different nodes.';
      this.found.add(path, 'A message that a node sends to itself is never in flight.', hint);
    }
  }

  /**
   * A node cannot be in two partition groups. `any` and `follower` are drawn at random each time,
   * so they may repeat.
   */
  private groups(groups: readonly (readonly string[])[], path: readonly PathStep[]): void {
    const once = new Set<string>();
    for (const [index, group] of groups.entries()) {
      for (const [place, target] of group.entries()) {
        const here = [...path, index, place];
        this.target(target, here);
        if (target === 'any' || target === 'follower' || target === 'crashed') continue;
        if (once.has(target)) {
          this.found.add(
            here,
            `${quote(target)} is listed twice in the groups.`,
            'List it only once.',
          );
        }
        once.add(target);
      }
    }
  }

  private targets(targets: Targets, path: readonly PathStep[]): void {
    if (typeof targets === 'string') return this.target(targets, path);
    for (const [index, target] of targets.entries()) this.target(target, [...path, index]);
  }

  private target(target: string, path: readonly PathStep[]): void {
    const isRole = target === STORE_LEADER || ROLES.some((role) => role === target);
    if (!isRole) this.node(target, path);
  }

  private keys(object: object | undefined, path: readonly PathStep[]): void {
    for (const id of Object.keys(object ?? {})) this.node(id, [...path, id]);
  }

  private candidate(id: string | undefined, path: readonly PathStep[]): void {
    if (id === undefined || this.candidates.has(id)) return;
    if (!this.known.has(id)) return this.node(id, path);
    const hint = `Use a node that can be elected: ${oneOf([...this.candidates])}.`;
    this.found.add(path, `${id} cannot become the leader.`, hint);
  }

  private node(id: string | undefined, path: readonly PathStep[]): void {
    if (id === undefined || this.known.has(id)) return;
    if (this.otherNodes === null && OTHER_NODE.test(id)) return;
    const hint = askNearest(id, [...this.known, ...ROLES], this.hint);
    this.found.add(path, `There is no node ${quote(id)}.`, hint);
  }
}

/**
 * Adds the semantic problems of a structurally valid scenario to `found`. `otherNodes` lists the
 * nodes that the algorithm adds, or is null if they are not known yet.
 */
export function checkMeaning(
  scenario: Scenario,
  found: Findings,
  otherNodes: readonly NodeId[] | null,
): void {
  new Checker(scenario, found, otherNodes).all();
}
