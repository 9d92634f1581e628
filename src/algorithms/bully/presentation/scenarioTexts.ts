/**
 * English titles and descriptions of the built-in Bully scenarios. Both Bully variants need all of
 * these texts, because the UI always lists every scenario.
 */
export const scenarioTexts = {
  'preset.leader-crashes.title': 'Leader crash',
  'preset.leader-crashes.watch':
    'The crash goes unnoticed until the next ping. Then all four followers suspect n5 at the same time and send ELECTION to the nodes with higher IDs. Only n4 receives no OK. After 50 ms it declares itself coordinator, and the other three accept it.',
  'preset.lowest-notices.title': 'Worst case: crash detected by the lowest node',
  'preset.lowest-notices.watch':
    'Only n1 detects the crash. It sends ELECTION to four nodes, and each live one replies OK and starts its own election. Replacing the coordinator takes 10 ELECTION, 6 OK and 3 COORDINATOR messages.',
  'preset.second-notices.title': 'Best case: crash detected by the second-highest node',
  'preset.second-notices.watch':
    'n4 detects that n5 has crashed. With the shortcut enabled, n4 does not need to send ELECTION. It takes over with three COORDINATOR messages, in a single message delay.',
  'preset.answerer-dies.title': 'Crash after replying OK',
  'preset.answerer-dies.watch':
    'n4 replies OK to n3, then crashes before it can announce itself. After waiting 150 ms for a COORDINATOR message, n3 starts a new election, receives no OK and becomes the coordinator.',
  'preset.slow-answer.title': 'Late OK message',
  'preset.slow-answer.watch':
    'n4 is alive and replies OK, but the reply takes 60 ms and n3 waits only 50 ms. As a result, n3 declares itself coordinator, and n4 does the same 10 ms later. There are two coordinators until the COORDINATOR message from n4 reaches n3.',
  'preset.short-wait.title': 'Timeout shorter than a round trip',
  'preset.short-wait.watch':
    'Every message takes 30 ms, so a round trip takes 60 ms, but the timeout is only 40 ms. The OK from n4 arrives 20 ms after n3 has declared itself coordinator, and then n4 does the same. The result is two coordinators on a perfectly healthy network.',
  'preset.two-leaders.title': 'Split brain after a partition',
  'preset.two-leaders.watch':
    'A partition separates n1, n2 and n3 from n5, so they elect n3, while n4 keeps following n5. Healing the partition changes nothing. Both coordinators reply to their followers’ pings, so no node starts an election and the split brain is permanent.',
  'preset.overtaken.title': 'Late COORDINATOR message',
  'preset.overtaken.watch':
    'n5 restarts just after n4 has declared itself coordinator. The COORDINATOR message from n4 takes 20 ms to reach n1 and arrives after the one from n5, so n1 follows n4 while n4 follows n5. When its next ping goes unanswered, n1 starts an election and discovers n5.',
  'preset.highest-returns.title': 'Restart of the highest node',
  'preset.highest-returns.watch':
    'n4 is the coordinator and is working normally. When n5 restarts, it immediately declares itself coordinator and forces n4 to step down. This is how the Bully algorithm gets its name.',
  'preset.original-crash.title': 'Garcia-Molina: coordinator crash',
  'preset.original-crash.watch':
    'All four followers send AreYouThere to n5 and get no reply. Three of them find a live node with a higher ID and leave the election to that node. Only n4 continues. It halts the others one by one before it takes over, so there are never two coordinators.',
  'preset.original-returns.title': 'Garcia-Molina: restart of the highest node',
  'preset.original-returns.watch':
    'n5 restarts with the highest ID and halts every other node, starting with n4. There is briefly no coordinator, because n4 stops before n5 takes over. In the textbook variant, the two overlap for one message delay.',
  'preset.original-joins.title': 'Garcia-Molina: restart of a lower node',
  'preset.original-joins.watch':
    'n2 restarts, finds that n3 is alive and waits. At its next periodic check, n5 learns that n2 is not in the NORMAL state. It holds a full election just to let that one node rejoin.',
  'preset.original-forgets.title': 'Garcia-Molina: restart of a halted node',
  'preset.original-forgets.watch':
    'n2 is halted by n4, then crashes and restarts immediately. It has forgotten which node halted it, so it does not accept n4 as coordinator. The other nodes resume work. At its next check, n4 finds that n2 is not in the NORMAL state and holds another election.',
  'preset.original-candidate-dies.title': 'Garcia-Molina: candidate crash during an election',
  'preset.original-candidate-dies.watch':
    'n4 halts n3 and n2, then crashes. The halted nodes wait for 150 ms. Then n3 times out, finds no live node with a higher ID and holds a new election.',
  'preset.original-slow.title': 'Garcia-Molina: late reply',
  'preset.original-slow.watch':
    'Messages from n4 to n3 take 200 ms, but calls time out after 50 ms, so n3 wrongly suspects n4 and becomes the coordinator of n1 and n2. Later, n4 detects that n5 has crashed and takes over before its Halt reaches n3. Then n3 holds another election and wins back n1 and n2. Both still report NORMAL to n4, which notices nothing wrong, so the cluster is left with two coordinators.',
  'preset.original-split.title': 'Garcia-Molina: network partition',
  'preset.original-split.watch':
    'n1, n2 and n3 lose contact with n5 and elect n3. After the partition heals, both n3 and n5 send AreYouNormal to every node. Every node reports NORMAL, so the split brain is permanent.',
};
