/** Distinguishes the events of an election or a request from routine traffic, without knowing the algorithm. */
import type { NodeId, Step } from '../../engine/protocol';

/** This many messages of each type on each link are notable. Later ones are probably routine. */
const NOVEL_MESSAGES = 1;

export class NotableEventTracker {
  /** The number of notable events so far. */
  count = 0;
  /** The number of times that a node has declared itself the leader. */
  leaders = 0;
  newestLeader: NodeId | null = null;
  last: {
    readonly us: number;
    readonly node: NodeId;
    readonly sends: readonly [number, number];
  } | null = null;
  private readonly sentByType = new Map<string, number>();
  /** The messages sent by events that changed a node's state. Handling one of them is notable too. */
  private readonly followUps = new Set<number>();

  readonly see = ({ event, node, effects }: Step): void => {
    if (node === null || (effects.length === 0 && event.kind !== 'request')) return;
    let isChange = event.kind === 'request';
    let isNovel = false;
    for (const effect of effects) {
      if (effect.do === 'send') {
        const key = `${node}>${effect.to} ${effect.message.type}`;
        const sent = this.sentByType.get(key) ?? 0;
        if (sent >= NOVEL_MESSAGES) continue;
        this.sentByType.set(key, sent + 1);
        isNovel = true;
      } else if (effect.do === 'persist' || effect.do === 'becomes' || effect.do === 'attempt') {
        isChange = true;
      } else if (effect.do === 'believes' && effect.leader === node) {
        this.leaders++;
        this.newestLeader = node;
      }
    }
    if (event.kind === 'start' && !isNovel) return;
    const isFollowUp = event.message !== null && this.followUps.has(event.message);
    const [from, to] = event.sends;
    if (!isChange && !isNovel && !(isFollowUp && to > from)) return;
    if (isChange) for (let sent = from; sent < to; sent++) this.followUps.add(sent);
    this.count++;
    this.last = { us: event.us, node, sends: event.sends };
  };
}
