/** The conditions of the rules of `pinging.ts`, with what they found. */
import type { Guard, Guards, NodeId } from '../../engine/protocol';
import { guard, onMessage, onTimer, shown } from '../../sdk/guards';
import type { Ask } from '../../sdk/guards';
import type { Pinging } from './pinging';

function followsAnother(s: Pinging, self: NodeId | null, follows: boolean): Guard {
  const text = follows ? 'i follows another node' : 'i does not follow another node';
  const found = s.leader !== null && s.leader !== self;
  return guard(text, `leader ${shown(s.leader)}`, found === follows);
}

const onPing = (follows: boolean): Ask =>
  onMessage<Pinging, object>('PING', (s, _m, _from, { node }) => [
    followsAnother(s, node, follows),
  ]);

const onPong = (isAwaited: boolean): Ask =>
  onMessage<Pinging, object>('PONG', (s, _m, from) => {
    const found = s.awaitingPong && from === s.leader;
    const text = isAwaited
      ? 'i is waiting for a PONG from the leader'
      : 'i is not waiting for a PONG from this node';
    const value = `${s.awaitingPong ? 'waiting' : 'not waiting'}; leader ${shown(s.leader)}`;
    return [guard(text, value, found === isAwaited)];
  });

export const pingingGuards: Guards = {
  PI1: onTimer<Pinging>('ping', (s, { node }) => [followsAnother(s, node, true)]),
  PI2: onPing(false),
  PI3: onPing(true),
  PO1: onPong(true),
  PO2: onPong(false),
};
