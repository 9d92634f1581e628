/**
 * Test checks for the captions about elections, the cluster's state, stuck clusters and commands. They
 * read a caption's key and values, so rewording does not affect them.
 */
import type { TranslatablePhrase } from '../../engine/protocol';
import { COMMAND_SKIP_REASONS } from '../../engine/commands/skipReasons';
import type { ClusterStatus } from '../../measure/clusterStatus';
import { hasPrimary } from '../../measure/clusterStatus';
import { getStatusAfter } from '../../measure/statusHistory';
import type { RunView } from '../../session/types';
import type { CaptionCheckContext } from './captionClaimHelpers';
import {
  believesItIsLeader,
  holdsForListedNodes as isEvery,
  findVoterSetWithMajoritySize,
  doesCaptionListMatchNodes as isListOf,
  getMajoritySize,
  getNodeSnapshot,
  hasRoute,
  countReachableNodes,
  haveSameMembers,
  isEstablishedLeader,
} from './captionClaimHelpers';
import type { NodeSnapshot } from './independentRunRecord';

interface Evidence extends CaptionCheckContext {
  readonly key: string;
  readonly algorithm: string;
  /** The status that the leader bar shows. */
  readonly status: ClusterStatus;
  readonly hasPrimary: boolean;
  readonly run: RunView;
  /** A node's state after, and before, the events that the caption describes. */
  readonly get: (id: string) => NodeSnapshot;
  readonly getBefore: (id: string) => NodeSnapshot;
}

type ValueName =
  | ('node' | 'nodes' | 'other' | 'others' | 'leader' | 'leaders' | 'missing' | 'clients')
  | ('from' | 'to' | 'whom' | 'servers' | 'groups' | 'between' | 'gap' | 'of' | 'next' | 'askers')
  | ('attempt' | 'count' | 'counts' | 'total' | 'needed' | 'reached' | 'up' | 'b')
  | ('among' | 'group' | 'why' | 'detail');

/** A caption's values as strings. One that the caption lacks is empty. */
type Values = Readonly<Record<ValueName, string>>;

/**
 * Each key lists the captions that make one statement. A name also stands for its `In` form, `*` stands
 * for any text, and a caption of an algorithm is named as in `raft/under.joint`.
 */
type Statements = { readonly [captions: string]: (evidence: Evidence, values: Values) => boolean };

const CAMPAIGNING_ROLES =
  'candidate precandidate electing running asking halting preparing proposing campaigning elected'.split(
    ' ',
  );

const HIGHEST_ID_REASONS = ['/why.top.max', '/why.highest', '/elected.top', 'tree/elected.default'];

const isCampaigning = ({ get }: Evidence, id: string): boolean =>
  CAMPAIGNING_ROLES.includes(get(id).role);

const listClaimants = ({ ids, now }: Evidence): readonly string[] =>
  ids.filter((id) => believesItIsLeader(now, id));

const listFollowers = ({ ids, get }: Evidence, node: string): readonly string[] =>
  ids.filter((id) => get(id).leader === node);

/** Returns true for a server that knows it is not a cluster member. */
const isOutside = ({ role, voters }: NodeSnapshot): boolean =>
  role === 'outside' && voters !== null;

/** Returns the live cluster members. Nonmembers are included only if no member is up. */
function listLiveMembers({ ids, get }: Evidence): readonly string[] {
  const up = ids.filter((id) => get(id).up);
  const members = up.filter((id) => !isOutside(get(id)));
  return members.length === 0 ? up : members;
}

const listServers = ({ now }: Evidence): readonly string[] =>
  [...now.nodes.keys()].filter((id) => id.startsWith('s'));

/** Returns the sets of nodes that a caption about a quorum may mean. */
function listGroups(e: Evidence, { group }: Values): readonly (readonly string[])[] {
  if (group.endsWith('Servers')) return [listServers(e)];
  return group.endsWith('Voters') ? (e.now.voters ?? []) : [e.ids];
}

const isCutOff = ({ now }: Evidence, a: string, b: string): boolean =>
  !hasRoute(now, a, b) || !hasRoute(now, b, a);

const isPartitioned = ({ now }: Evidence, a: string, b: string): boolean =>
  !hasRoute(now, a, b) && !hasRoute(now, b, a);

/** If the status describes a lock's holder, the master must be established and able to act. */
function isLeader({ now, status, hasPrimary }: Evidence, node: string, attempt = ''): boolean {
  const isWorking = hasPrimary
    ? isEstablishedLeader(now, node) && !status.stale.includes(node)
    : status.working === node;
  return isWorking && believesItIsLeader(now, node, attempt);
}

const getLastClaim = ({ record, events }: Evidence, node: string): number =>
  record.claimedAt.get(node)?.findLast((event) => event < events) ?? 0;

/** Returns true if `other` has handled no message that `node` sent after claiming leadership. */
const hasNotHeardSinceClaim = (e: Evidence, { node, other }: Values): boolean =>
  !e.record.deliveries
    .get(`${node}>${other}`)
    ?.some(({ event, sentBy }) => event < e.events && sentBy >= getLastClaim(e, node));

function hasVotes(e: Evidence, node: string, yes: string, needed: string): boolean {
  const { term, voters } = e.get(node);
  const ballot = e.record.ballots.get(`${node} ${String(term)}`);
  const isRight = (group: readonly string[]): boolean =>
    (group.length >> 1) + 1 === Number(needed) &&
    (ballot === undefined || group.filter((id) => ballot.get(id) === true).length === Number(yes));
  return isCampaigning(e, node) && (voters ?? [e.ids]).some(isRight);
}

/** Statements about who leads, which must agree with the leader bar. */
const leadership: Statements = {
  'accepted acceptedBy* granted alone stateAgreed* stateAllBut* stateApart* stateAlone': (e, v) =>
    isLeader(e, v.node, v.attempt),
  'state*Primar* leadsBy hangsSoon endQuietLed endQuietLeader rivals_leads_* rivalsLate': (e, v) =>
    isLeader(e, v.node, v.attempt),
  'sleepsLed hangsLed hangsSoonLed unaware */under.*': (e, v) => isLeader(e, v.leader),
  'chubby/state.renewed chubby/state.holdout chubby/state.announced': (e, v) => isLeader(e, v.node),
  'accepted acceptedBy* granted* alone leadsBy leadsFew* leadsApart* stateUnserved': ({ now }, v) =>
    isEstablishedLeader(now, v.node, v.attempt),
  'leadsFromStart startsLed': ({ now }, v) =>
    isEstablishedLeader(now, v.node, v.attempt) && now.us === 0,
  'leadsBy leadsFromStart endQuietLed': ({ ids, rank, algorithm }, { node, why }) => {
    if (HIGHEST_ID_REASONS.some((name) => `${algorithm}/${why.slice(1)}`.endsWith(name)))
      return ids.every((id) => rank(id) <= rank(node));
    return !why.endsWith('why.top.min') || ids.every((id) => rank(id) >= rank(node));
  },
  'alone stateAlone': ({ ids }) => ids.length === 1,
  'takesLead* restart*Leads rivals_takes_* rivals_restarts_*': ({ now, was }, v) =>
    believesItIsLeader(now, v.node, v.attempt) && !believesItIsLeader(was, v.node, v.attempt),
  'stateElected hasWon stateMinority stateLostMajority stateCutOff stateUn* stateLapsed': (e, v) =>
    believesItIsLeader(e.now, v.node, v.attempt),
  'statePausedLeader sleeps* endQuietBelieved rivals_* rivalsLate*': (e, v) =>
    believesItIsLeader(e.now, v.node, v.attempt),
  'endMajority*Led */stranded.*': ({ now }, v) => believesItIsLeader(now, v.leader),
  'stateElected hasWon': (e, v) => !isEstablishedLeader(e.now, v.node) || !isLeader(e, v.node),
  'stateLostMajority stateMinority stateCutOff stateLapsed stateUnserved stateUnbacked': (e) =>
    e.status.working === null,
  'statePausedLeader leadsApart* leadsFew* stateNoPrimary longOutage': (e) =>
    e.status.working === null,
  'stateUnbacked endMajority* endGroup* endServersCut': ({ now, status }) =>
    now.leaderships.length === 0 && status.working === null,
  stateTwoPrimaries: ({ status }, v) => isListOf(v.clients, status.conflicting),
  'statePausedLeader sleeps*': ({ get }, v) => get(v.node).paused,
  'stateChoosing stateCandidate* state*Believe* stateStale stateLeaderless stateNobody* stateVacant':
    (e) => listClaimants(e).length === 0,
  'held* turn* server* firstToAsk votes* hangs unawareAsks */awaits.*': (e) =>
    listClaimants(e).length === 0,
  'endQuiet endRingBroken endAnswerLost endNoRetry endLinkLost endMessageLost': (e) =>
    listClaimants(e).length === 0,
};

/** Statements about several leaders, and why a stale one has not stepped down. */
const conflicts: Statements = {
  'rivalsSplit*': ({ status }, v) =>
    [v.node, v.other].every((id) => status.conflicting.includes(id)),
  'manySplit */splitBrain.*': ({ status }) => status.conflicting.length > 1,
  'manySplit manyLeaders rivalsBrief endQuietMany': (e, v) => isListOf(v.nodes, listClaimants(e)),
  '*/splitBrain.*': (e, v) => isListOf(v.leaders, listClaimants(e)) && e.now.cuts.size === 0,
  'rivals_* rivalsLate* rivalsSame rivalsSplit* endQuietTwo': (e, v) =>
    haveSameMembers([v.node, v.other], listClaimants(e)),
  'rivals*Partitioned': (e, v) => isPartitioned(e, v.node, v.other),
  'rivals*OneWay': ({ now }, v) => now.cuts.has(`${v.node}>${v.other}`),
  rivalsSplitOneWay: ({ now }, v) => !hasRoute(now, v.node, v.other),
  rivalsSplitUntold: (e, v) => !isCutOff(e, v.node, v.other) && hasNotHeardSinceClaim(e, v),
  'rivals_*_Partitioned rivals_*_OneWay rivals_*_Paused rivals_*_Stuck rivals*Yet': (e, v) =>
    hasNotHeardSinceClaim(e, v) &&
    (v.attempt === '' || (e.get(v.other).term ?? -1) < Number(v.attempt)),
  'rivals_*_Paused rivals_*_Asleep': ({ get }, v) => get(v.other).paused,
  'rivals_*_Stuck': ({ get }, v) => get(v.other).disk !== 'works',
  'rivals_*_Lost rivals_*_Asleep': ({ now }, v) => !isEstablishedLeader(now, v.other),
  'rivals_*_Untold': (e, { node, other }) =>
    !e.record.sent
      .get(`${node}>${other}`)
      ?.some((at) => at < e.events && at >= getLastClaim(e, node)),
};

/** Captions that explain the cluster's status treat a silent link as cut, as the status does. */
const withSilentLinksCut = (e: Evidence): Evidence => ({
  ...e,
  now: { ...e.now, cuts: new Set([...e.now.cuts, ...(e.now.silentLinks ?? [])]) },
});

/** Statements about who follows and reaches the leader. */
const support: Statements = {
  'leadsFew*': (e, v) =>
    e.ids.filter((id) => e.get(id).up && hasRoute(e.now, v.node, id)).length === Number(v.reached),
  stateOneWay: (e, { node }) => {
    const { now } = withSilentLinksCut(e);
    const isOneWay = (id: string): boolean => hasRoute(now, node, id) !== hasRoute(now, id, node);
    return believesItIsLeader(e.now, node) && [...now.nodes.keys()].some(isOneWay);
  },
  'stateMinority stateCutOff': (e, v) =>
    countReachableNodes(withSilentLinksCut(e), v.node) === Number(v.reached),
  'stateMinority leadsFew*': (e, v) =>
    e.ids.length === Number(v.total) &&
    getMajoritySize(e) === Number(v.needed) &&
    Number(v.reached) < Number(v.needed),
  stateCutOff: (e, v) => e.ids.filter((id) => e.get(id).up).length === Number(v.total),
  'accepted stateUnheard': (e, { node, count, total, among }) => {
    const isReached = (id: string): boolean =>
      e.get(id).up && !isCutOff(withSilentLinksCut(e), node, id);
    const ids = among.endsWith('Reachable') ? e.ids.filter(isReached) : e.ids;
    return (
      listFollowers({ ...e, ids }, node).length === Number(count) && ids.length === Number(total)
    );
  },
  // A node may accept the leader and give it up again within the same instant.
  acceptedByMajority: (e, { node }) =>
    e.record.after
      .slice(e.record.after.lastIndexOf(e.was), e.events + 1)
      .map((state) => e.ids.filter((id) => getNodeSnapshot(state, id).leader === node))
      .some(({ length }) => length >= getMajoritySize(e)),
  'stateAgreed*': (e, v) => listLiveMembers(e).every((id) => e.get(id).leader === v.node),
  stateAgreed: ({ ids, get }) => ids.map(get).every((one) => one.up || isOutside(one)),
  'stateAgreedCut endLinkLost endServersCut ring/stranded.partitioned': ({ now }) =>
    now.cuts.size > 0,
  'stateAllBut*': (e, { node, other, others }) =>
    isListOf(
      other || others,
      listLiveMembers(e).filter((id) => e.get(id).leader !== node),
    ),
  'stateApart*': (e, { node, others, whom }) =>
    whom === 'it'
      ? isListOf(
          others,
          e.ids.filter((id) => e.get(id).up && isCutOff(e, node, id)),
        )
      : isEvery(others, (id) => isEvery(whom, (server) => isCutOff(e, server, id))),
  stateApartFew: (e, v) => Number(v.count) < getMajoritySize(e) && Number(v.total) === e.ids.length,
  'stateUnheardByAll takesLeadUnheard': (e, v) => listFollowers(e, v.node).length === 1,
  'leadsApart*': (e, v) => isEvery(v.servers, (id) => !e.get(id).up || isCutOff(e, v.node, id)),
  'hangsSoon*': ({ get }, v) => get(v.node).disk === 'stuck',
  'hangs hangsLed endMajorityStalled': ({ get }, v) => get(v.node).disk === 'hangs',
  'unaware raft/under.learner raft/under.outside': ({ get }, v) =>
    get(v.leader).voters?.flat().includes(v.node) === false,
  unaware: ({ get }, v) => get(v.node).voters?.flat().includes(v.node) === true,
};

/** Statements about a cluster without a leader. */
const elections: Statements = {
  'stateCandidate*': (e, v) => isEvery(v.nodes, (id) => isCampaigning(e, id)),
  'stateNobody*': (e) => !e.ids.some((id) => isCampaigning(e, id)),
  'state*Believe*': ({ get }, v) => isEvery(v.nodes || v.node, (id) => get(id).leader === v.leader),
  'state*Believe*Down': ({ get }, v) => !get(v.leader).up,
  stateStale: (e, v) =>
    isEvery(v.leaders, (id) => listLiveMembers(e).some((one) => e.get(one).leader === id)),
  'newLeaderDown heldDown endRingBroken endAnswerLost endNoRetry paxos/awaits.down': ({ get }, v) =>
    !get(v.node).up,
  'turn*': ({ get }, v) => get(v.node).up,
  turnOver: ({ record, events }, v) => (record.claimedAt.get(v.node)?.[0] ?? events) < events,
  serversWait: ({ get }, v) => get(v.node).up && get(v.node).leader === null,
  serverStarts: (e, { node }) =>
    e.get(node).up && e.get(node).role === 'storeFollower' && listServers(e).join() === node,
  // A paused node cannot time out, whatever it believes.
  firstToAsk: (e, v) =>
    e.get(v.node).up &&
    listLiveMembers(e)
      .map(e.get)
      .every((one) => one.paused || one.leader === null),
  unawareAsks: (e, v) =>
    isCampaigning(e, v.node) && e.now.voters?.flat().includes(v.node) === false,
  'votes votesDown votesApart votesDeaf': (e, v) => hasVotes(e, v.node, v.count, v.needed),
  'votesOf*': (e, { counts, needed }) => {
    const tallies = [...counts.matchAll(/(n\d+) \D+(\d+)(?:[^,(]*\(\D+(\d+))?/g)];
    return (
      tallies.length > 1 &&
      tallies.every(([, node, yes, own]) => hasVotes(e, node!, yes!, own ?? needed))
    );
  },
  votesOfMany: (e, v) =>
    listLiveMembers(e)
      .filter((id) => isCampaigning(e, id))
      .every((id) => findVoterSetWithMajoritySize(e, id, v.needed) !== undefined),
  votesDown: (e, v) => isEvery(v.others, (id) => !e.get(id).up && !isCutOff(e, v.node, id)),
  votesApart: ({ now }, v) => isEvery(v.others, (id) => !hasRoute(now, v.node, id)),
  votesDeaf: ({ now }, v) =>
    isEvery(v.others, (id) => hasRoute(now, v.node, id) && !hasRoute(now, id, v.node)),
  longOutage: ({ record, events }, v) =>
    record.attempts.filter(({ event }) => event < events).length >= Number(v.count),
};

/** Statements about the nodes that a quorum lacks. */
const quorums: Statements = {
  'stateAllDown endAllDown': ({ now }) => [...now.nodes.values()].every(({ up }) => !up),
  '*AllDownEligible': (e) => listLiveMembers(e).length === 0,
  endAllPaused: ({ now }) => [...now.nodes.values()].every(({ up, paused }) => !up || paused),
  endAllPausedEligible: (e) => listLiveMembers(e).every((id) => e.get(id).paused),
  'endGroupDown endMajority*Down*': ({ get }, v) => isEvery(v.missing, (id) => !get(id).up),
  'endGroupPaused endMajorityPaused*': ({ get }, v) =>
    isEvery(v.missing, (id) => !get(id).up || get(id).paused),
  'endGroup* endMajorityDown* endMajorityPaused* endMajorityStalled': (e, v) => {
    const isAble = ({ up, paused, disk }: NodeSnapshot): boolean =>
      up && (e.key.includes('Down') || !paused) && (!e.key.includes('Stalled') || disk !== 'hangs');
    return listGroups(e, v).some(
      (ids) =>
        ids.map(e.get).filter(isAble).length === Number(v.count) &&
        ids.length === Number(v.total) &&
        (ids.length >> 1) + 1 === Number(v.needed) &&
        Number(v.count) < Number(v.needed),
    );
  },
  'endMajorityCut*': (e, v) =>
    e.now.cuts.size > 0 &&
    listGroups(e, v).some(
      (ids) =>
        ids.length === Number(v.total) &&
        (ids.length >> 1) + 1 === Number(v.needed) &&
        ids.every(
          (id) => !e.get(id).up || 2 * countReachableNodes({ ...e, ids }, id) <= ids.length,
        ),
    ),
  endUntil: ({ run }) => run.scenario.untilMs !== undefined,
  endHeld: ({ run }) => run.world.holding.length > 0,
  'endGuard* endError endedProgramError': ({ run }) => run.ended !== null,
};

/** Statements that an algorithm makes about the state of the cluster. */
const algorithmStates: Statements = {
  'raft/under.lost': ({ get }, v) => get(v.node).log.length > get(v.leader).log.length,
  'raft/under.leaving': ({ get }, v) => get(v.leader).voters?.flat().includes(v.leader) === false,
  'raft/under.joint': ({ get }, v) => get(v.leader).voters?.length === 2,
  'raft/under.behind raft/under.snapshot': ({ get, key }, v) => {
    const [own, short] = [get(v.leader).log, get(v.node).log.length];
    return own.length - short === Number(v.count) && own.compacted > short === key.endsWith('shot');
  },
  'etcd/under.dropped': ({ get }, v) => get(v.node).up && get(v.node).role === 'waiting',
  'etcd/awaits.*': ({ get, now }, v) =>
    get(v.next).paused && !isEstablishedLeader(now, v.of || v.next),
  'chubby/awaits.promises': (e, v) =>
    isEvery(v.nodes, (id) => e.get(id).up && e.get(id).role === 'waiting') &&
    listLiveMembers(e).filter((id) => e.get(id).role !== 'waiting').length < getMajoritySize(e),
  'zookeeper-fle/awaits.joined': ({ get }, v) => get(v.node).up && get(v.node).role === 'elected',
  'paxos/awaits.accepted': (e, v) => {
    const getBallot = (id: string): number => e.get(id).accepted ?? 0;
    const isAsking = (id: string): boolean => ['preparing', 'accepting'].includes(e.get(id).role);
    return (
      isListOf(v.askers, listLiveMembers(e).filter(isAsking)) &&
      Number(v.needed) === getMajoritySize(e) &&
      Number(v.b) === Math.max(...e.ids.map(getBallot)) &&
      isListOf(
        v.nodes,
        e.ids.filter((id) => getBallot(id) === Number(v.b)),
      )
    );
  },
  'paxos/awaits.few': (e, v) =>
    Number(v.needed) === getMajoritySize(e) &&
    Number(v.up) === listLiveMembers(e).length &&
    Number(v.up) < Number(v.needed),
  'paxos/awaits.news': (e) => {
    const ballots = e.ids.map((id) => e.get(id).accepted ?? 0);
    return ballots.filter((one) => one === Math.max(...ballots)).length >= getMajoritySize(e);
  },
  'paxos/stranded.chosen': (e, v) =>
    isEvery(v.others, (id) => isCutOff(e, v.leader, id) && e.get(id).leader === v.leader),
  'ring/stranded.gap': ({ get }, v) => !get(v.gap).up,
  'ring/stranded.*': (e, v) =>
    isListOf(
      v.others,
      listLiveMembers(e).filter((id) => e.get(id).leader === null),
    ),
};

/** Statements about commands, and about the changes that a key event reports. */
const changes: Statements = {
  'crash* power* wipe wipeRobs wipeLeader wipeBeliever': ({ get, getBefore }, v) =>
    isEvery(v.nodes || v.node, (id) => getBefore(id).up && !get(id).up),
  'wipeMany* wipeKeep* wipeDown': ({ get }, v) => isEvery(v.nodes || v.node, (id) => !get(id).up),
  'crashLeader powerLeader wipeLeader': ({ was }, v) => isEstablishedLeader(was, v.node, v.attempt),
  '*Believer crashWorking': ({ was }, v) =>
    believesItIsLeader(was, v.node) && !isEstablishedLeader(was, v.node),
  'crashPrimary powerPrimary': ({ run, events, hasPrimary }, v) =>
    hasPrimary && run.statusChanges.findLast(({ event }) => event < events - 1)?.working === v.node,
  '*Robs': (e, { leader }) =>
    isEstablishedLeader(e.was, leader) &&
    !isEstablishedLeader(e.now, leader) &&
    (e.get(leader).voters ?? [e.ids]).some(
      (ids) => countReachableNodes({ ...e, ids }, leader) < getMajoritySize({ ...e, ids }),
    ),
  'restart*': ({ get, getBefore }, v) =>
    isEvery(v.nodes || v.node, (id) => get(id).up || getBefore(id).up),
  'pause*': ({ get }, v) => isEvery(v.nodes || v.node, (id) => get(id).paused),
  'resume*': ({ get, getBefore }, v) =>
    isEvery(v.nodes || v.node, (id) => getBefore(id).paused && !get(id).paused),
  'partition*': ({ now }, { groups, between }) => {
    const listIds = (list: string): readonly string[] =>
      list.match(/[^\s,]+(?<!\band)(?=,| |$)/g) ?? [];
    const isUp = (a: string, b: string): boolean =>
      !now.cuts.has(`${a}>${b}`) && !now.cuts.has(`${b}>${a}`);
    // A shortened list does not name its nodes.
    if (/\d others/.test(groups + between)) return true;
    return [...groups.matchAll(/\[(.*?)\]/g)].every(([, group = '']) => {
      const side = listIds(group);
      const near = [...now.nodes.keys()].filter((id) =>
        hasRoute(now, side[0]!, id, () => true, isUp),
      );
      return haveSameMembers([...side, ...listIds(between)], near);
    });
  },
  heal: ({ now }) => now.cuts.size === 0,
  'cut cutRobs cutOneWay*': ({ now }, v) => now.cuts.has(`${v.from}>${v.to}`),
  'cut cutRobs': ({ now }, v) => now.cuts.has(`${v.to}>${v.from}`),
  'join joinOneWay': ({ now }, v) => !now.cuts.has(`${v.from}>${v.to}`),
  join: ({ now }, v) => !now.cuts.has(`${v.to}>${v.from}`),
  'cutSides*': (e, v) => isEvery(v.from, (a) => isEvery(v.to, (b) => isPartitioned(e, a, b))),
  'cutSome*': ({ now }) => now.cuts.size > 0,
  joinSome: ({ now, was }, v) => now.cuts.size < was.cuts.size && v.nodes !== '',
  block: ({ now }) => now.hasBlockedMessages,
  // The node may have become the leader in the same instant.
  'stepsDown* lost*': ({ record: { after }, was, now, events }, v) =>
    after
      .slice(after.lastIndexOf(was), events)
      .some((one) => isEstablishedLeader(one, v.node, v.attempt)) &&
    !isEstablishedLeader(now, v.node, v.attempt),
  lostLease: ({ now }, v) => believesItIsLeader(now, v.node),
  givesWay: ({ was, now, get }, { node }) =>
    believesItIsLeader(was, node) && !believesItIsLeader(now, node) && get(node).up,
  openedBy: ({ get, getBefore }, v) => getBefore(v.node).leader !== get(v.node).leader,
  'timeout timeoutMany timeoutAttempt': ({ get }, v) =>
    isEvery(v.nodes || v.node, (id) => get(id).up),
  'attempt asks timeoutAttempt resumeAttempt': ({ record, events }, { node, attempt }) =>
    record.attempts.some(
      (one) => one.node === node && one.event < events && ['', String(one.key)].includes(attempt),
    ),
  'attemptMany joinsMany': ({ record, now }, v) =>
    isEvery(v.nodes, (id) =>
      record.attempts.some(
        ({ event, node }) => node === id && record.after[event + 1]?.us === now.us,
      ),
    ),
  refused: ({ was, now }, { node, why }) =>
    why !== COMMAND_SKIP_REASONS.notLeader.brief ||
    isEvery(node, (id) => !believesItIsLeader(was, id) || !believesItIsLeader(now, id)),
  opened: ({ run, now }) => run.facts.some(({ fact, us }) => fact === 'unseated' && us === now.us),
  openedAtStart: ({ now }) => now.us === 0,
  '*ownFromStart*': ({ run }, v) => isListOf(v.nodes || v.node, run.scenario.initial?.down ?? []),
  'command_* setLinks disk* hold block missed* timeout* cut* join joinOneWay joinSome': isCommand,
  'crashMany* powerMany* wipeMany* pause*': isCommand,
};

/** True if the caption's kind and nodes are those of a command at this instant. */
function isCommand({ run, key, now, events }: Evidence, v: Values): boolean {
  const kind = key.replace('command_', '').replace('disk', 'set').replace('power', 'crash');
  const listIds = (...values: readonly unknown[]): readonly string[] =>
    JSON.stringify(values).match(/\b[ncs]\d+\b/g) ?? [];
  // A message's contents, as in `ELECTED(n4)`, may name any node.
  const detail = v.detail.replace(/\b\(.*?\)/, '');
  const subjects = v.nodes || v.node;
  return run.facts.some((fact) => {
    if (fact.fact !== 'command' || fact.us !== now.us || fact.event >= events) return false;
    const { action, targets, effect, message } = fact;
    if (effect === 'missed') return kind.startsWith('missed');
    const involved = listIds(targets, action, message !== undefined && run.trace.sent(message));
    return (
      kind.startsWith(action.do) &&
      (subjects === '' || isListOf(subjects, targets)) &&
      listIds(v.from, v.to, detail).every((id) => involved.includes(id))
    );
  });
}

const statements = [leadership, conflicts, support, elections, quorums, algorithmStates, changes]
  .flatMap((table) => Object.entries(table))
  .flatMap(([captions, holds]) =>
    captions.split(' ').map((name) => {
      const pattern = name.replaceAll('.', '\\.').replaceAll('*', '[^/]*');
      return { name, keys: new RegExp(`^${pattern}(In)?$`), holds };
    }),
  );

/** Lets a test find the names that match no caption. */
export const checkedCaptionNames: readonly { name: string; keys: RegExp }[] = statements;

const statementsByKey = new Map<string, typeof statements>();

/** Returns the number of statements that a caption makes, and an error for each false one. */
export function verifySharedCaption(
  phrase: TranslatablePhrase,
  context: CaptionCheckContext,
  run: RunView,
): { readonly found: number; readonly wrong: readonly string[] } {
  const key = phrase.key.split('narration:')[1] ?? `${run.algorithm.id}/${phrase.key}`;
  const made = statementsByKey.get(key) ?? statements.filter(({ keys }) => keys.test(key));
  statementsByKey.set(key, made);
  const evidence: Evidence = {
    ...context,
    key,
    algorithm: run.algorithm.id,
    status: getStatusAfter(run.statusChanges, context.events),
    hasPrimary: hasPrimary(run),
    run,
    get: (id) => getNodeSnapshot(context.now, id),
    getBefore: (id) => getNodeSnapshot(context.was, id),
  };
  const values = new Proxy({} as Values, {
    get: (_, name: string) => String(phrase.values?.[name] ?? ''),
  });
  const wrong = made
    .filter(({ holds }) => !holds(evidence, values))
    .map(({ name }) => `${key} fails “${name}” with ${JSON.stringify(phrase.values)}`);
  return { found: made.length, wrong };
}
