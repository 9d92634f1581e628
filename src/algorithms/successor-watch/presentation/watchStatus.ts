/** Describes who watches whom, for the picture and for the captions between events. */
import type {
  NodeDecoration,
  NodeId,
  TranslatablePhrase,
  WorldView,
} from '../../../engine/protocol';
import type { WatchState } from '../protocol/types';

const getState = (world: WorldView, node: NodeId) => world.node(node).state as WatchState;

export const listAscending = ({ candidates, node }: WorldView): readonly NodeId[] =>
  candidates.toSorted((a, b) => node(a).priority - node(b).priority);

/** `takeOverTitle` is the text key of the countdown that ends in a takeover. */
export function getWatchDecorations(
  { watches, reply, leader, role }: WatchState,
  world: WorldView,
  node: NodeId,
  takeOverTitle: string,
): readonly NodeDecoration[] {
  if (watches === null) return [];
  const arrow: NodeDecoration = { kind: 'watch', to: watches };
  const timer = world.node(node).timers.find(({ name }) => name === 'reply');
  if (reply !== 'overdue' || timer === undefined) return [arrow];
  const takesOver =
    role !== 'leader' && (watches === leader || watches === listAscending(world).at(-1));
  return [
    arrow,
    {
      kind: 'countdown',
      title: { key: takesOver ? takeOverTitle : 'countdown.skips' },
      note: { key: 'countdown.noReply', values: { target: watches } },
      until: { timer: 'reply', of: node },
      wholeUs: timer.dueUs - timer.setUs,
    },
  ];
}

/** Describes the highest live node, on which the election depends while all links are up. */
export function explainNoLeader(world: WorldView): TranslatablePhrase | null {
  const chain = listAscending(world);
  const live = chain.filter((id) => world.node(id).up);
  const who = live.at(-1);
  if (who === undefined || world.node(who).paused || world.groups.length > 1) return null;
  if (live.some((id) => getState(world, id).role !== 'follower')) return null;
  const { watches: target, leader, reply } = getState(world, who);
  if (target === null) return null;
  const values = { who, target };
  if (reply === 'none') return { key: 'awaits.check', values };
  if (target !== chain[chain.indexOf(who) + 1]) return { key: 'awaits.next', values };
  return { key: target === leader ? 'awaits.leader' : 'awaits.successor', values };
}

/** Describes the lowest node that has skipped an ID, once all live nodes follow the leader. */
export function describeSkip(world: WorldView, leader: NodeId): TranslatablePhrase | null {
  const chain = listAscending(world);
  if (chain.map(world.node).some(({ up, belief }) => up && belief.leader !== leader)) return null;
  for (const [place, who] of chain.entries()) {
    const { up, paused, timers } = world.node(who);
    const other = chain[place + 1];
    if (!up || paused || other === undefined || !timers.some(({ name }) => name === 'check'))
      continue;
    const { watches: target } = getState(world, who);
    if (target === other) continue;
    return target === null
      ? { key: 'under.checksAbove', values: { leader } }
      : { key: 'under.skipped', values: { leader, who, other, target } };
  }
  return null;
}
