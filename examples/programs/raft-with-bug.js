// Raft's leader election with one bug. Find it with the tests of the Raft assignment.
const save = (state, node) => node.persist({ term: state.term });
const resetElectionTimer = (state, node) => node.setTimer('election', 150, 300);

function adoptNewerTerm(state, node, term) {
  if (term <= state.term) return;
  if (state.role === 'leader') resetElectionTimer(state, node);
  Object.assign(state, { term, votedFor: null, role: 'follower', leader: null });
  node.cancelTimer('heartbeat');
  save(state, node);
}

function countVote(state, node, voter) {
  if (!state.votes.includes(voter)) state.votes.push(voter);
  if (state.votes.length * 2 <= node.all.length) return;
  state.role = 'leader';
  state.leader = node.id;
  node.cancelTimer('election');
  sendHeartbeat(state, node);
}

function sendHeartbeat(state, node) {
  node.broadcast('Heartbeat', { term: state.term });
  node.setTimer('heartbeat', 50);
}

export default {
  properties: ['oneLeaderPerTerm'],
  heartbeats: ['Heartbeat'],

  init: (node, saved) => ({ term: 0, votedFor: null, ...saved, role: 'follower', leader: null, votes: [] }),
  onStart: resetElectionTimer,

  onMessage: {
    RequestVote(state, node, { term }, from) {
      adoptNewerTerm(state, node, term);
      const granted = term === state.term && (state.votedFor === null || state.votedFor === from);
      if (granted) {
        state.votedFor = from;
        save(state, node);
        resetElectionTimer(state, node);
      }
      node.send(from, 'Vote', { term: state.term, granted });
    },
    Vote(state, node, { term, granted }, from) {
      adoptNewerTerm(state, node, term);
      if (state.role === 'candidate' && term === state.term && granted) countVote(state, node, from);
    },
    Heartbeat(state, node, { term }, from) {
      adoptNewerTerm(state, node, term);
      if (term < state.term) return node.send(from, 'Vote', { term: state.term, granted: false });
      state.role = 'follower';
      state.leader = from;
      resetElectionTimer(state, node);
    },
  },

  onTimer: {
    election(state, node) {
      Object.assign(state, { term: state.term + 1, votedFor: node.id, role: 'candidate', leader: null, votes: [] });
      save(state, node);
      resetElectionTimer(state, node);
      node.broadcast('RequestVote', { term: state.term });
      countVote(state, node, node.id);
    },
    heartbeat: sendHeartbeat,
  },
};
