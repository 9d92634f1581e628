/**
 * Test checks that verify the ZooKeeper election recipe's captions against the znode queue,
 * sessions and messages.
 */
import type { ClientState, ServerState, ZooKeeperParams } from '../../protocol/types';
import { EMBEDDING } from '../../presentation/visuals';
import { inside, worldInside } from '../../../../engine/inside';
import type { AnyMessage } from '../../../../engine/protocol';
import type { Claim, Court } from '../../../../narration/testing/claim';
import { believes, nodeIn, same, sentTo } from '../../../../narration/testing/claim';
import { claims as claimsOfElection } from '../../../zookeeper-fle/tests/captions/claims';
import type { Snapshot } from '../../../../narration/testing/witness';

const N = String.raw`(n\d+)`;
const S = String.raw`(s\d+)`;
const MS = String.raw`(\d+(?:\.\d+)?) ms`;
const rx = (source: string): RegExp => new RegExp(source, 'g');

const came = ({ step }: Court): AnyMessage | null => step?.message ?? null;
const isCome = (court: Court, type: string): boolean => came(court)?.type === type;
const field = (court: Court, name: string): unknown => came(court)?.[name];
const client = ({ step }: Court): ClientState => step?.after as ClientState;
const was = ({ step }: Court): ClientState => step?.before as ClientState;
const server = ({ step }: Court): ServerState => step?.after as unknown as ServerState;
const wasServer = ({ step }: Court): ServerState => step?.before as unknown as ServerState;
const params = ({ step }: Court): ZooKeeperParams => step?.params as ZooKeeperParams;
const kind = ({ step }: Court): string => step?.event.kind ?? '';
const ring = ({ step }: Court): string => step?.event.timer?.name ?? '';
const usOf = (ms: string): number => Math.round(Number(ms) * 1000);
const acted = ({ step }: Court, node: string, from?: string): boolean =>
  step?.node === node && (from === undefined || step.from === from);
const sends = (court: Court, type: string, fields: object = {}): readonly string[] =>
  sentTo(court, type, (message) =>
    Object.entries(fields).every(([name, value]) => message[name] === value),
  );

/** Maps the sequence number of each znode in the message to its owner. */
function owners(court: Court): ReadonlyMap<number, string> {
  const children = (field(court, 'children') ?? []) as readonly { node: number; owner: string }[];
  return new Map(children.map(({ node, owner }) => [node, owner]));
}

/** Claims about routine traffic that keeps sessions alive and reads the queue. */
const routine: readonly Claim[] = [
  {
    words: rx(
      `^${N} sends (GetChildren|Ping) to ${S} to (?:see who is first|keep its session alive)`,
    ),
    holds: (court, node = '', type = '', to = '') =>
      acted(court, node) && sends(court, type).includes(to),
  },
  {
    words: rx(`^${N} receives PingReply from ${S}, which confirms that it is still connected`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) && client(court).link === 'connected',
  },
  {
    words: rx(
      `^${N} learns from ${S} that (it|the queue|n\\d+) (?:owns the first znode|is empty|is first)`,
    ),
    holds: (court, node = '', from = '', who = '') => {
      const all = owners(court);
      const first = all.get(Math.min(...all.keys())) ?? 'the queue';
      return acted(court, node, from) && first === (who === 'it' ? node : who);
    },
  },
  {
    words: rx(`^${S} receives Ping from ${N} and extends its session`),
    holds: (court, node = '', from = '') => acted(court, node, from) && isCome(court, 'Ping'),
  },
  {
    words: rx(`^${S} receives Ping from ${N} and must report it to the ensemble leader, ${S},`),
    holds: (court, node = '', from = '', head = '') =>
      acted(court, node, from) &&
      isCome(court, 'Ping') &&
      head !== node &&
      server(court).leader === head,
  },
  {
    words: rx(`^${S} sends ${N} the list of znodes in the queue`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) && sends(court, 'GetChildrenReply').includes(from),
  },
  {
    words: rx(`^${S} sends Touch to the ensemble leader, ${S},`),
    holds: (court, node = '', to = '') =>
      acted(court, node) && sends(court, 'Touch').includes(to) && server(court).leader === to,
  },
  {
    words: rx(`^${S} receives Touch from ${S} and extends`),
    holds: (court, node = '', from = '') => acted(court, node, from) && isCome(court, 'Touch'),
  },
  {
    words: rx(`^${S} checks for expired sessions and finds none`),
    holds: (court, node = '') =>
      acted(court, node) &&
      ring(court) === 'tick' &&
      server(court).closing.length === wasServer(court).closing.length,
  },
  {
    words: rx(`^${S} has no session activity to report`),
    holds: (court, node = '') => acted(court, node) && wasServer(court).touched.length === 0,
  },
];

const connections: readonly Claim[] = [
  {
    words: rx(`^${N} starts and sends Connect to ${S} to open a session`),
    holds: (court, node = '', to = '') =>
      acted(court, node) &&
      ['start', 'restart'].includes(kind(court)) &&
      sends(court, 'Connect', { session: null }).includes(to),
  },
  {
    words: rx(`^${N} sends Connect to ${S}`),
    holds: (court, node = '', to = '') =>
      acted(court, node) && sends(court, 'Connect').includes(to),
  },
  {
    words: rx(`^${N} reconnects with its session intact`),
    holds: (court, node = '') =>
      acted(court, node) &&
      client(court).link === 'connected' &&
      client(court).session !== null &&
      client(court).session === was(court).session &&
      sends(court, 'GetChildren').length === 1,
  },
  {
    words: rx(`^${N} learns that its session has expired`),
    holds: (court, node = '') =>
      acted(court, node) &&
      was(court).session !== null &&
      field(court, 'session') === null &&
      client(court).node === null,
  },
  {
    words: rx(`^${N} has not heard from its server for ${MS}`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) &&
      ring(court) === 'silence' &&
      params(court).silenceUs === usOf(ms) &&
      client(court).link === 'apart',
  },
  {
    words: rx(`^${N} is forced to disconnect`),
    holds: (court, node = '') => acted(court, node) && court.step?.byHand === true,
  },
  {
    words: rx(`^${N}’s request times out, so it disconnects`),
    holds: (court, node = '') =>
      acted(court, node) && was(court).asked.length > 0 && client(court).link === 'apart',
  },
  {
    words: rx(`^${S} has closed its connection to ${N}`),
    holds: (court, from, node = '') => acted(court, node, from) && isCome(court, 'Closed'),
  },
  {
    words: rx(`^${S} has crashed, and ${N} has lost its connection`),
    holds: (court, from, node = '') =>
      acted(court, node, from) &&
      isCome(court, 'Gone') &&
      was(court).server === from &&
      client(court).link === 'apart',
  },
  {
    words: rx(`^${N} has not heard from any server for ${MS}\\. It treats its session as expired`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) &&
      ring(court) === 'expiry' &&
      params(court).expiryUs === usOf(ms) &&
      was(court).session !== null &&
      !client(court).leads &&
      sends(court, 'Connect', { session: null }).length === 1,
  },
  {
    words: rx(`^${N} is forced to abandon its session`),
    holds: (court, node = '') =>
      acted(court, node) && court.step?.byHand === true && client(court).session === null,
  },
  {
    words: rx(`^A message from ${S} to ${N} was lost, which breaks`),
    holds: (court, from, node = '') =>
      acted(court, node, from) && field(court, 'at') !== was(court).inAt + 1,
  },
  {
    words: rx(`^${N} is disconnected and cannot tell`),
    holds: (court, node = '') =>
      acted(court, node) &&
      was(court).leads &&
      client(court).link === 'apart' &&
      nodeIn(court.now, node).leader === null,
  },
  {
    words: rx(`^${S} is not accepting connections, so ${N} will try`),
    holds: (court, from, node = '') =>
      acted(court, node, from) &&
      (isCome(court, 'Closed') || isCome(court, 'Gone')) &&
      was(court).link === 'connecting',
  },
  {
    words: rx(`^${N}’s connection attempt times out`),
    holds: (court, node = '') => acted(court, node) && ring(court) === 'connectWait',
  },
];

const queue: readonly Claim[] = [
  {
    words: rx(`^${N} now has a session and sends Create`),
    holds: (court, node = '') =>
      acted(court, node) && client(court).session !== null && sends(court, 'Create').length === 1,
  },
  {
    words: rx(`^${N} now has a znode and sends GetChildren`),
    holds: (court, node = '') =>
      acted(court, node) &&
      client(court).node !== null &&
      field(court, 'node') === client(court).node &&
      sends(court, 'GetChildren').length === 1,
  },
  {
    words: rx(`^${N} finds its GUID in the queue`),
    holds: (court, node = '') =>
      acted(court, node) &&
      was(court).node === null &&
      owners(court).get(client(court).node ?? -1) === node,
  },
  {
    words: rx(`^${N} cannot find its znode in the queue`),
    holds: (court, node = '') =>
      acted(court, node) &&
      isCome(court, 'GetChildrenReply') &&
      sends(court, 'Create').length === 1,
  },
  {
    words: rx(`^${N}’s znode has the lowest sequence number, so \\1 becomes the leader`),
    holds: (court, node = '') =>
      believes(court.now, node) && owners(court).get(Math.min(...owners(court).keys())) === node,
  },
  {
    words: rx(
      `^${N} is not first in the queue, so it sets a watch on ${N}’s znode, which is ahead`,
    ),
    holds: (court, node = '', owner) =>
      acted(court, node) &&
      [...owners(court)].some(
        ([number, whose]) =>
          whose === owner &&
          number < (client(court).node ?? 0) &&
          sends(court, 'Exists', { node: number }).length === 1,
      ),
  },
  {
    words: rx(`^${N}’s watch is set`),
    holds: (court, node = '') =>
      acted(court, node) &&
      client(court).watching !== null &&
      client(court).watching === field(court, 'node'),
  },
  {
    words: rx(`^The znode that ${N} tried to watch is already gone`),
    holds: (court, node = '') =>
      acted(court, node) &&
      field(court, 'exists') === false &&
      sends(court, 'GetChildren').length === 1,
  },
  {
    words: rx(`^${N}’s watch fires\\. It reads the queue again`),
    holds: (court, node = '') =>
      acted(court, node) &&
      isCome(court, 'NodeDeleted') &&
      !client(court).leads &&
      sends(court, 'GetChildren').length === 1,
  },
  {
    words: rx(`^${N} resigns and sends Delete`),
    holds: (court, node = '') =>
      acted(court, node) && sends(court, 'Delete', { node: was(court).node }).length === 1,
  },
  {
    words: rx(`^${N}’s znode has been deleted\\. It sends Create`),
    holds: (court, node = '') =>
      acted(court, node) && isCome(court, 'DeleteReply') && sends(court, 'Create').length === 1,
  },
];

const serving: readonly Claim[] = [
  {
    words: rx(`^${S} (?:(?:re)?starts and accepts|starts\\. It cannot serve|restarts and looks)`),
    holds: (court, node = '') =>
      acted(court, node) &&
      ['start', 'restart'].includes(kind(court)) &&
      ['serving', 'looking'].includes(server(court).role),
  },
  {
    words: rx(`^${S} opens a session for ${N}`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) &&
      server(court).conns.some((one) => one.client === from && one.session === null),
  },
  {
    words: rx(
      `^${N} reconnects with its existing session, (?:so|but) ${S} (asks the ensemble leader|must first)`,
    ),
    holds: (court, from, node = '', how) =>
      acted(court, node, from) &&
      (sends(court, 'Revalidate').length === 1) === (how === 'asks the ensemble leader') &&
      server(court).conns.some((one) => one.client === from && !one.ready),
  },
  {
    words: rx(`^${S} rejects ${N}’s connection\\. It cannot serve`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) && sends(court, 'Closed').includes(from),
  },
  {
    words: rx(`^${S} confirms ${N}’s session\\. The session expires if ${N} is silent for ${MS}`),
    holds: (court, node = '', to = '', _again = '', ms = '') =>
      acted(court, node) &&
      sentTo(court, 'ConnectReply', ({ session }) => session !== null).includes(to) &&
      params(court).sessionTimeoutUs === usOf(ms),
  },
  {
    words: rx(`^${S} notifies ${N} that its session has expired`),
    holds: (court, node = '', to = '') =>
      acted(court, node) && sends(court, 'ConnectReply', { session: null }).includes(to),
  },
  {
    words: rx(`^A message from ${N} was lost or is out of date, so ${S} closes`),
    holds: (court, from = '', node = '') =>
      acted(court, node, from) && sends(court, 'Closed').includes(from),
  },
  {
    words: rx(`^${N} has crashed, so ${S} closes the connection\\. The session stays open`),
    holds: (court, from = '', node = '') =>
      acted(court, node, from) &&
      isCome(court, 'Gone') &&
      server(court).conns.every((one) => one.client !== from),
  },
  {
    words: rx(`^${S} registers ${N}’s watch`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) &&
      server(court).watches.some((one) => one.client === from && one.node === field(court, 'node')),
  },
  {
    words: rx(`^${S} replies that the znode ${N} wants to watch no longer exists`),
    holds: (court, node = '', from = '') =>
      acted(court, node, from) && sends(court, 'ExistsReply', { exists: false }).includes(from),
  },
  {
    words: rx(`^${S} forwards ${N}’s write to the ensemble leader, ${S}`),
    holds: (court, node = '', from = '', to = '') =>
      acted(court, node, from) && sends(court, 'Request', { client: from }).includes(to),
  },
  {
    words: rx(`^${S} drops a stale request`),
    holds: (court, node = '') => acted(court, node) && server(court).tree === wasServer(court).tree,
  },
  {
    words: rx(`^${S} creates ${N}’s znode`),
    holds: (court, node = '', to = '') =>
      acted(court, node) && sends(court, 'CreateReply').includes(to),
  },
  {
    words: rx(
      `^A watched znode has been deleted, so ${S} sends NodeDeleted to (n\\d+(?:, n\\d+)*)`,
    ),
    holds: (court, node = '', list = '') =>
      acted(court, node) && same(list.split(', '), sends(court, 'NodeDeleted')),
  },
  {
    words: rx(`^${S} has not heard from (n\\d+(?:, n\\d+)*) for ${MS}`),
    holds: (court, node = '', list = '', ms = '') =>
      acted(court, node) &&
      params(court).sessionTimeoutUs === usOf(ms) &&
      list
        .split(', ')
        .every((id) =>
          wasServer(court).tracked.some(
            (one) => isOver(court, one.session) && clientOf(court, one.session) === id,
          ),
        ),
  },
  {
    words: rx(`^${S} is now the ensemble leader and resets every session timeout to ${MS}`),
    holds: (court, node = '', ms = '') =>
      acted(court, node) &&
      server(court).role === 'leading' &&
      params(court).sessionTimeoutUs === usOf(ms) &&
      server(court).tracked.length === server(court).tree.sessions.length,
  },
  {
    words: rx(`^${S} follows the ensemble leader, ${S}, and starts serving`),
    holds: (court, node = '', leader) =>
      acted(court, node) && server(court).role === 'following' && server(court).leader === leader,
  },
  {
    words: rx(`^${S} no longer has an ensemble leader, so it closes`),
    holds: (court, node = '') =>
      acted(court, node) && server(court).leader === null && server(court).conns.length === 0,
  },
  {
    words: rx(`^${S} records that ${N} is (now|no longer) connected to ${S}`),
    holds: (court, node = '', of, known, via) =>
      acted(court, node) &&
      field(court, 'client') === of &&
      (known === 'now') ===
        server(court).tracked.some(
          (one) => one.session === field(court, 'session') && one.via === via,
        ),
  },
];

const clientOf = (court: Court, session: number): string | undefined =>
  wasServer(court).tree.sessions.find((one) => one.session === session)?.client;

/** Returns true if the session has timed out on the server and is closed or closing. */
function isOver(court: Court, session: number): boolean {
  const { world, node } = court.step ?? {};
  const { localUs = 0, wallUs = 0 } = world?.node(node ?? '').clock ?? {};
  const nowUs = params(court).wallClock ? wallUs : localUs;
  const known = wasServer(court).tracked.find((one) => one.session === session);
  const { tracked, closing } = server(court);
  const isKept = tracked.some((one) => one.session === session) && !closing.includes(session);
  return known !== undefined && known.expireUs <= nowUs && !isKept;
}

// The ensemble's own election

/**
 * Returns a snapshot in which each server's belief refers to the ensemble leader instead of the
 * leader among the clients.
 */
function believing(snapshot: Snapshot, court: Court, isNow: boolean): Snapshot {
  const { step } = court;
  if (step === null) return snapshot;
  const world = worldInside(step.world, EMBEDDING);
  const nodes = new Map(snapshot.nodes);
  for (const id of world.candidates) {
    const seen = nodes.get(id);
    if (seen === undefined) continue;
    const own = step.within?.before?.[EMBEDDING.place];
    const isOwn = id === step.node && !isNow && own !== undefined;
    const belief = isOwn ? EMBEDDING.beliefOf(own) : world.node(id).belief;
    nodes.set(id, { ...seen, ...belief });
  }
  return { ...snapshot, nodes };
}

/** Adapts a Fast Leader Election claim to the servers embedded in this algorithm. */
function embedded({ words, holds }: Claim): Claim {
  const named = words.source.replaceAll('n\\d+', '[ns]\\d+').replaceAll('[nc]\\d', '[ncs]\\d');
  const source = named.replaceAll('the leader', 'the ensemble leader');
  return {
    words: new RegExp(source, words.flags),
    holds: (court, ...groups) => {
      const { step } = court;
      if (step === null) return true;
      const within = {
        ...court,
        step: inside(step, EMBEDDING),
        ids: worldInside(step.world, EMBEDDING).candidates,
        was: believing(court.was, court, false),
        now: believing(court.now, court, true),
      };
      return holds(within, ...groups);
    },
  };
}

/** These claims also cover the ensemble's own election. */
export const ofParts = true;

export const claims: readonly Claim[] = [
  ...routine,
  ...connections,
  ...queue,
  ...serving,
  ...claimsOfElection.map(embedded),
];
