/** What the lecture "Five ways to elect a leader" adds to the lessons that it presents. */

export const FIVE_WAYS_LECTURE = {
  id: 'five-ways',
  title: 'Five ways to elect a leader',
  lessons: [
    'bully',
    'ring-highest-id',
    'successor-watch',
    'chubby-voting',
    'raft',
    'course/compare-all-five',
  ],
  sections: {
    bully: {
      opening: {
        title: 'Bully',
        say: 'Ask every higher node. If none answers, you lead.',
        notes:
          'Give the plan: five algorithms, each with one election, its rules and one prediction, and then all five under the same faults. The first three elect the highest ID, and the last two count votes.',
      },
      prediction: 'Electing a coordinator',
    },
    'ring-highest-id': {
      opening: {
        title: 'Ring',
        say: 'One message collects the highest ID, and a second announces it.',
        notes:
          'In Bully, every node may ask every higher node. Ask how the nodes could find the same winner with fewer messages.',
      },
      prediction: 'The leader crashes',
    },
    'successor-watch': {
      opening: {
        title: 'Successor watch',
        say: 'Each node watches the next higher ID, and the next in line takes over.',
        notes:
          'In Bully and Ring, every follower checks on the leader. Ask how many of them really need to.',
      },
      prediction: 'The leader and its watcher crash',
    },
    'chubby-voting': {
      opening: {
        title: 'Chubby voting',
        say: 'A majority elects a master, and promises to elect no other for a while.',
        notes:
          'So far, a node has taken over because another was silent. Ask what goes wrong if the silent node is still running.',
      },
      prediction: 'The candidate crashes',
    },
    raft: {
      opening: {
        title: 'Raft',
        say: 'Each server has one vote per term, and a majority wins.',
        notes:
          'Chubby’s promises rely on clocks that run at nearly the same rate. Raft numbers its elections instead, so its safety needs no clock.',
      },
      prediction: 'Split vote',
    },
    'course/compare-all-five': {
      opening: {
        title: 'Compare all five',
        say: 'The same crash and the same partition, in five clusters at once.',
        notes: 'Ask which of the five the class would trust with a bank’s accounts, and why.',
      },
      closing: {
        title: 'The five at a glance',
        // `compareAllFive.test.ts` derives every cell from runs.
        table: [
          'Algorithm | Who wins | Messages (one initiator) | Old leader restarts | Leader is cut off | Majority is down',
          'Bully | Highest live ID | Up to O(n²) | It takes over | **Two leaders** | Elects a leader',
          'Ring | Highest live ID | O(n) | It takes over | **Two leaders** | Elects a leader',
          'Successor watch | Highest live ID | O(n) | It takes over | **Two leaders** | Elects a leader',
          'Chubby voting | A majority’s choice | O(n) | It follows | One active leader | **No leader**',
          'Raft | A majority’s choice | O(n) | It follows | One active leader | **No leader**',
        ],
        say: 'A timeout cannot tell a crash from a partition. So an election either risks two leaders, or waits for a majority.',
        notes:
          'Ask which column matters most for a database, and which for a job that may safely run twice. Students can try their own faults on Simulate, with Compare all five in the algorithm menu. The matching homework is on Teach.',
      },
    },
  },
} as const;
