// Every node runs this program. A node reports its leader by setting `state.leader`.
// This version only greets the other nodes, so it never elects a leader.
export default {
  // Returns the node's state, which must be JSON. Runs again after a restart.
  init: (node) => ({ leader: null }),

  onStart(state, node) {
    node.broadcast('HELLO', { id: node.id });
    node.setTimer('decide', 100);
  },

  // One handler for each message type.
  onMessage: {
    HELLO(state, node, message, from) {
      console.log('Hello from', from);
    },
  },

  // One handler for each timer.
  onTimer: {
    decide(state, node) {
      // Choose a leader here.
    },
  },
};
