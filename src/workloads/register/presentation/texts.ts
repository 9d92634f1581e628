/** The texts that no other declaration holds. */
import type { Texts } from '../../../engine/protocol';

export const texts: Texts = {
  'register.begins': 'it starts sending requests',

  'register.word.Write': 'Write',
  'register.word.ReadReply': 'The value is',
  'register.word.FollowReply': 'Follower status',
  'register.word.Copy': 'Store this value',

  'register.count.committed': 'committed',
  'register.count.value': 'value',
  'register.figure.reads': 'reads: {{value}}',
  'register.figure.writes': 'writes: {{value}}',
  'register.alarm.staleReads': 'stale reads: {{value}}',
  'register.alarm.unavailableMs': 'unavailable: {{value, duration}}',
  'register.amount.reads': 'completed reads',
  'register.amount.writes': 'completed writes',
  'register.amount.staleReads': 'stale reads',
  'register.amount.failed': 'requests that timed out',
  'register.amount.unavailableMs': 'spent waiting for requests that timed out',
  'register.timeout': '1 timeout',
  'register.timeouts': '{{failed}} timeouts',
  'register.count.queue': 'queue:',
  'register.count.idle': 'idle',
  'register.mark.served': 'served this stale read',
  'register.mark.waits': 'has a request queued at this server',
  'register.figure.waitMs': 'mean latency: {{value, duration}}',
  'register.amount.waitMs': 'spent waiting for a response, on average',
  'register.var.made': 'the number of writes this user has issued',
  'register.var.op': 'the number of the latest operation',
  'register.var.open': 'the operation that is awaiting a response',
  'register.var.failed': 'the number of operations that timed out',
  'register.var.vain': 'the total time spent on operations that timed out',

  'register.panel.title': 'Register',
  'register.panel.newest': 'newest value seen: {{newest}}',
  'register.panel.operation': 'Operation',
  'register.panel.server': 'Served by',
  'register.panel.value': 'Value',
  'register.panel.empty': 'No operations yet',
  'register.panel.read': '{{user}} reads',
  'register.panel.write': '{{user}} writes',
  'register.panel.at': 'at {{ms, ms}}',
  'register.panel.stale': 'stale',
  'register.panel.timeout': 'timed out',
  'register.panel.alarm': 'Stale read',
  'register.panel.alarms': 'Stale reads',

  'register.under.line':
    '{{leader, Node}} is the leader. Requests are queuing because it processes only one at a time.',
};
