/** The texts that no other declaration holds. */
import type { Texts } from '../../../engine/protocol';
import { storePanelTexts } from '../../shared/storePanel';

export const texts: Texts = {
  ...storePanelTexts,

  'word.Connect.new': 'New session',
  'word.Connect.again': 'Reconnect',
  'word.ConnectReply.yes': 'Connected',
  'word.ConnectReply.no': 'Expired',
  'word.ExistsReply.yes': 'Watching',
  'word.ExistsReply.no': 'Already gone',

  'row.quiet.wait.tick': 'find[s|] no expired session',
  'quiet.wait.tick': '{{node, Node}} checks for expired sessions and finds none.',
  'row.quiet.wait.touch': '[has|have] nothing to report',
  'quiet.wait.touch': '{{node, Node}} has no session activity to report to the ensemble leader.',

  'state.polling':
    '{{node, Node}} is the leader because it is first in the queue. The others learn who leads by polling the queue.',

  'column.zxid': 'Last transaction',
  'column.watching': 'Watches',
  'attempt.transaction': 'transaction',
  'mark.leader': 'leader (first in the queue)',
  'mark.claims': 'stale leader (no longer first in the queue)',
  'mark.tie': 'connection to a server',
  'held.session': 'session',

  'store.rule': 'The lowest znode leads',
  'store.rule.detail': 'A znode is deleted when its session expires',
  'store.left': 'Session left',
  'store.empty': 'No znodes',
  'store.lowest': 'lowest',
  'store.resigned': 'resigned',
  'belief.connects': 'opens a session',
  'belief.reconnects': 'tries to reconnect',
  'belief.creates': 'creates a znode',
  'belief.reads': 'reads the queue',
  'belief.setsWatch': 'sets a watch',
  'belief.watches': 'watches {{znode}}',
  'belief.watchesOld': 'watches its old znode',
  'belief.watchesOwner': 'watches {{owner}}',
  'belief.renews': 'renews its session',
  'belief.resigns': 'deletes its znode',

  'action.delete': 'Delete the leader’s znode',
  'action.resign': 'Resign',

  'why.start': 'it started',
  'why.restart': 'it restarted',
  'why.expired': 'its session has expired',
  'why.smallest': 'it is first in the queue',
  'why.notSmallest': 'it is not first in the queue',
  'why.noNode': 'it has no znode',
  'why.resigns': 'it resigned',
  'why.silence': 'its server stopped responding',
  'why.noAnswer': 'a request timed out',
  'why.closed': 'its server closed the connection',
  'why.gap': 'a packet was lost',
  'why.ensemble': 'its role in the ensemble changed',

  'var.role': 'This server’s role in the ensemble.',
  'var.zxid': 'The number of transactions this server has applied.',
  'var.nodes': 'The election znodes and their owners, in queue order.',
  'var.sessions': 'The open sessions and their clients.',
  'var.connections': 'The clients connected to this server.',
  'var.watches':
    'The watches set on this server. Each watch fires once, when its znode is deleted.',
  'var.expires':
    'When each session will expire if its client stays silent, according to this server’s clock.',
  'var.touched': 'Active sessions that have not yet been reported to the ensemble leader.',
  'var.link': 'The state of this candidate’s connection.',
  'var.session': 'This candidate’s session ID.',
  'var.node': 'This candidate’s ephemeral sequential znode.',
  'var.guid': 'A unique ID that lets the candidate recognize its own znode.',
  'var.czxid': 'The zxid of the transaction that created this candidate’s znode.',
  'var.leads': 'Whether this candidate is acting as leader.',
  'var.watching': 'The znode that this candidate is watching.',
  'var.first': 'The client that owned the first znode when this candidate last read the queue.',
  'var.asked': 'The requests that are still waiting for a reply.',
};
