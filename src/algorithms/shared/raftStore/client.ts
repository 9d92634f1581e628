/** What the clients of a store on Raft have in common: they use one server and await one request at a time. */
import type { Context, LayerState, MessageMap, Micros, NodeId } from '../../../engine/protocol';

export interface SentRequest {
  readonly number: number;
  readonly sentUs: Micros;
}

/** The state of a client application and its library. It is lost in a crash. */
export interface StoreClientState<Request = SentRequest> extends LayerState {
  stable: { readonly id: NodeId };
  /** The server that the client is connected to. */
  store: NodeId | null;
  /** The number of the most recent request. */
  number: number;
  /** The request that has no reply yet. The timer `answer` is its timeout. */
  awaited: Request | null;
}

type ClientContext = Pick<
  Context<MessageMap, 'answer'>,
  'becomes' | 'cancelTimer' | 'of' | 'random'
>;

/** Request numbers start at a random offset, so that replies from before a restart do not match. */
export function startClient(s: StoreClientState, ctx: ClientContext): void {
  s.number = ctx.random.between(0, 999) * 1000;
  s.store = ctx.of('replica')[0] ?? null;
  ctx.becomes('outside', 'started');
}

export function getNextServer(s: StoreClientState, ctx: ClientContext): NodeId | null {
  const servers = ctx.of('replica');
  return servers[(servers.indexOf(s.store ?? '') + 1) % servers.length] ?? null;
}

export function clearPendingRequest(s: StoreClientState, ctx: ClientContext): void {
  s.awaited = null;
  ctx.cancelTimer('answer');
}
