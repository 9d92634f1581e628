/** English text for the orchestrator workload, by translation key. */

export const orchestratorEnglishTexts: { readonly [key: string]: string } = {
  'orchestrator.kind.api': 'API server',
  'orchestrator.role.inService': 'in service',
  'orchestrator.serves': 'it is serving users',

  'orchestrator.word.Check': 'Are you there?',
  'orchestrator.word.CheckReply': 'I’m here',
  'quiet.orchestrator.word.CheckReply':
    '{{node}} receives CheckReply, so {{from}} has passed its health check.',
  'quiet.orchestrator.wait.checkWait': '{{node}} checks for missing health check replies.',
  'orchestrator.count.mending': 'restarting',
  'orchestrator.count.stopped': 'stopped',
  'orchestrator.count.faulty': 'faulty',
  'orchestrator.word.Order': 'Command',
  'orchestrator.word.Switch': 'Forwarded command',
  'orchestrator.role.switchedOff': 'stopped',
  'orchestrator.told': 'it was ordered to stop',
  'orchestrator.var.serves': 'whether this API server is serving users',
  'orchestrator.mark.watches': 'monitors this node and restarts it after a crash',
  'orchestrator.figure.apiUptime': 'API uptime: {{percent}}',
  'orchestrator.figure.apisUp': 'API servers up: {{value}}',
  'orchestrator.figure.respawns': 'restarts: {{value}}',
  'orchestrator.amount.apiUptime': 'API uptime (from 0 to 1)',
  'orchestrator.amount.apiDownMs': 'spent down, summed over all API servers',
  'orchestrator.amount.apisUp': 'API servers up at the end',
  'orchestrator.amount.respawns': 'node restarts',
  'orchestrator.wait.checkRound': 'next health check',
  'orchestrator.wait.checkWait': 'health check timeout',
  'orchestrator.var.checks': 'the number of health checks received since startup',

  'orchestrator.param.workers.label': 'Limit the number of workers',
  'orchestrator.param.workers':
    'How many candidates monitor API servers, starting with the first candidate. If unset, all candidates do.',
  'orchestrator.param.apis.label': 'Number of API servers',
  'orchestrator.param.apis': 'The number of API servers.',
  'orchestrator.param.pingEveryMs.label': 'Health check interval',
  'orchestrator.param.pingEveryMs': 'How often a worker sends health checks to its API servers.',
  'orchestrator.param.pingWaitMs.label': 'Health check timeout',
  'orchestrator.param.pingWaitMs': 'How long a worker waits for a reply to a health check.',
  'orchestrator.param.spawnMs.label': 'Server restart time',
  'orchestrator.param.spawnMs': 'How long it takes to restart a server.',
  'orchestrator.param.wrong.label': 'Faulty candidate',
  'orchestrator.param.wrong':
    'The position of the faulty candidate, starting at 1. While it is the leader, it orders all API servers to stop. If unset, leaders send no orders.',
  'orchestrator.param.elect.label': 'Use leader election',
  'orchestrator.param.elect':
    'If on, the leader monitors the workers. If off, the first worker monitors them and is never replaced.',

  'orchestrator.under.faulty':
    '{{leader}} is the leader, but it is faulty. It orders all API servers to stop, and the workers comply.',
  'orchestrator.under.stopped':
    '{{leader}} is the leader. Some API servers are still stopped because of an earlier leader’s order.',

  'orchestrator.preset.bad-leader.title': 'Faulty leader',
  'orchestrator.preset.bad-leader.watch':
    'The leader, n1, has a bug and orders all API servers to stop. It has not crashed, so the workers comply. Service resumes only after n1 is taken down and a new leader is elected.',
  'orchestrator.preset.respawn.title': 'API server crash',
  'orchestrator.preset.respawn.watch':
    'a2 crashes at 1 s. Its worker gets no reply to a health check and restarts it.',
  'orchestrator.preset.worker.title': 'Worker and API server crash',
  'orchestrator.preset.worker.watch':
    'n2 crashes, followed by a2, which only n2 monitors. The leader restarts n2, which then restarts a2.',
  'orchestrator.preset.leader.title': 'Supervisor failover',
  'orchestrator.preset.leader.watch':
    'The leader crashes, and then its API server crashes too. The workers elect a new leader, which restarts the old one.',
  'orchestrator.preset.no-election.title': 'Fixed supervisor without elections',
  'orchestrator.preset.no-election.watch':
    'n1 is permanently in charge of monitoring the workers. Once it crashes, no node restarts it, and other failed workers stay down too.',
  'orchestrator.preset.majority-gone.title': 'Loss of the majority with Raft',
  'orchestrator.preset.majority-gone.watch':
    'n1 and n2 crash together. n3 cannot win an election alone, so it restarts only its own API server.',
  'orchestrator.preset.one-of-two.title': 'Loss of the majority with Bully',
  'orchestrator.preset.one-of-two.watch':
    'n1 and n2 crash together. Bully does not need a majority, so n3 remains the leader and restarts both workers, and the system recovers.',
};
