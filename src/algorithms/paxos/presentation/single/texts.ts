/** English UI text for single-decree Paxos. Rule captions are defined with the rules. */
import { buildCaptionTexts } from '../../../../sdk/ruleTable';
import { singleDecreeRuleTable } from './rules';

/** UI text shared by all Paxos variants. */
export const sharedPaxosTexts: { readonly [key: string]: string } = {
  'variant.single': 'Single-decree',
  'variant.multi': 'Multi-Paxos',
  'variant.lease': 'PaxosLease',
  'word.prepare': 'Prepare',
  'word.promise': 'Promise',
  'word.promiseBound': 'Promise with value',
  'word.accept': 'Accept',
  'word.accepted': 'Accepted',
  'word.nack': 'Rejected',
  'word.chosen': 'Chosen',
  'badge.ballot': 'ballot',
  'paxos.promises': 'promises received',
  'paxos.acceptances': 'acceptances received',
  'until.propose': 'time until the next Prepare',
  'mark.cells': 'log entries by ballot (solid: chosen)',
  'param.proposers.label': 'Proposers',
  'param.proposers':
    'The nodes that propose automatically: all nodes, the highest-priority node, or a list. Every node is also an acceptor and a learner.',
  'param.proposers.all': 'all',
  'param.proposers.one': 'highest priority',
  'param.retryMs.label': 'Retry timeout',
  'param.retryMs':
    'How long a proposer waits after sending Prepare before it retries with a higher ballot. A range gives a random timeout for each ballot. With a fixed timeout, proposers can duel forever.',
  'param.nack.label': 'Reject old ballots with a Nack',
  'param.nack':
    'When on, an acceptor that has promised a higher ballot replies with a Nack. When off, it does not reply, and the proposer times out.',
  'var.lastTried':
    'The highest ballot this node has started. Stored on disk so that no ballot is used twice.',
  'var.maxBal':
    'The highest ballot this node has promised. It rejects all lower ballots. Stored on disk.',
  'var.ballot': 'The most recent ballot this node started as a proposer.',
  'var.promises': 'The acceptors that have promised the current ballot.',
  'var.refusals': 'The acceptors that have rejected the current ballot.',
  'var.heard': 'The highest ballot reported to this node in a Nack.',
};

const labels = {
  'role.acceptor': 'acceptor',
  'role.preparing': 'proposer (phase 1)',
  'role.accepting': 'proposer (phase 2)',
  'role.learner': 'learner (knows the chosen value)',
  'role.leader': 'chosen leader',
  'wait.propose': 'proposal timer',
  'wait.retry': 'retry timer',
  'paxos.accepted': 'accepted value',
};

/** Reasons for a role change or for having no leader. */
const reasonTexts = {
  'awaits.few':
    'There is no leader. A quorum requires {{needed}} nodes, but the cluster has only {{up}} of {{total}} running.',
  'awaits.down':
    'There is no leader because the chosen node, {{node}}, is down. Unlike Multi-Paxos, single-decree Paxos chooses only once.',
  'awaits.news':
    'There is no leader yet. A majority has accepted {{node}}, but {{node}} has not learned that it was chosen.',
  'awaits.accepted_one':
    'There is no leader yet, but {{askers}} is proposing. Ballot {{b}} needs {{needed}} acceptors, and only {{nodes}} accepted it so far.',
  'awaits.accepted_other':
    'There is no leader yet, but {{askers}} are proposing. Ballot {{b}} needs {{needed}} acceptors, and only {{nodes}} accepted it so far.',
  'why.start': 'it started',
  'why.restart': 'it restarted',
  'why.turn': 'it was scheduled to propose',
  'why.timeout': 'it timed out without learning a decision',
  'why.free': 'a majority promised, and no acceptor reported a value',
  'why.bound': 'a majority promised, and an acceptor reported a value',
  'why.refused': 'its ballot can no longer win a majority',
  'why.majority': 'a majority accepted the value',
  'why.chosen': 'a majority accepted it',
  'why.told': 'it received a Chosen message',
  'why.seated': 'the scenario starts in this state',
};

const partitionTexts = {
  'stranded.chosen':
    'The network is partitioned, but {{leader}} remains the leader. Although {{others}} cannot reach it, the decision is final.',
};

const panelTexts = {
  'param.proposeAtMs.label': 'First proposal times',
  'param.proposeAtMs':
    'The time of each proposer’s first proposal, in node order. The last value applies to all remaining proposers.',
  'param.learners.label': 'Send Accepted to',
  'param.learners':
    'Where acceptors send Accepted: only to the proposer, which then announces the result, or to every node.',
  'param.learners.distinguished': 'the proposer',
  'param.learners.all': 'every node',
  'var.maxVBal': 'The highest ballot in which this node has accepted a value. Stored on disk.',
  'var.maxVal': 'The value this node accepted in ballot maxVBal. Stored on disk.',
  'var.phase': 'The proposer’s state: idle, preparing (phase 1) or accepting (phase 2).',
  'var.value': 'The value this node is proposing. Each ballot has only one value.',
  'var.acceptances': 'The acceptors from which this node has received Accepted, grouped by ballot.',
  'column.maxVal': 'Accepted value',
  'var.chosen':
    'The chosen value, if this node has learned it. It is not stored on disk because it can be learned again.',
};

/** Assumptions and deviations from the paper. The README has the details. */
const aboutTexts = {
  'about.assumes.1':
    'Safety requires only that data written to disk is never lost. Messages may be lost, duplicated or delayed, and nodes may crash and restart.',
  'about.assumes.2':
    'Liveness requires a majority that stays up and one proposer that runs long enough without being preempted.',
  'about.differs.1':
    'The value being decided is the leader’s node ID. A chosen node stays chosen even if it crashes, because consensus does not detect failures.',
  'about.differs.2':
    'Every node is an acceptor and a learner. Parameters control which nodes propose and when they retry, which the paper leaves unspecified.',
};

export const singleDecreeEnglishTexts: { readonly [key: string]: string } = {
  'mark.leader': 'leader (accepted by a majority)',
  toWin: 'A node becomes the leader once a majority has accepted it.',
  ...sharedPaxosTexts,
  ...labels,
  ...reasonTexts,
  ...partitionTexts,
  ...buildCaptionTexts(singleDecreeRuleTable),
  ...panelTexts,
  ...aboutTexts,
};
