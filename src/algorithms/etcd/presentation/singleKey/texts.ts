/** The texts in which the variant `single-key` differs from the queue. */
import type { Texts } from '../../../../engine/protocol';
import { texts as queue } from '../texts';

export const texts: Texts = {
  ...queue,

  'word.Txn': 'Create key',
  'word.TxnReply': 'Exists',
  'word.TxnReply.created': 'Created',
  'word.TxnReply.gone': 'Lease not found',
  'word.GetReply': 'Leader is',
  'word.GetReply.none': 'No key',
  'quiet.word.Watch': '{{node, Node}} will notify {{from, node}} when the key is deleted.',

  'why.behind': 'the key has another lease',
  'why.first': 'the key holds its name',
  'why.deleted': 'its watch fired',

  'mark.leader': 'leader (named in the key)',
  'mark.claims': 'stale leader (its key is gone)',

  'store.rule': 'First to create the key leads',
  'store.rule.detail': 'The key is deleted when its lease ends',
  'store.keyColumn': 'Key',
  'store.value': 'Value',
  'store.lease': 'lease {{lease}}',
  'store.ended': 'ended',
  'store.empty': 'The key “leader” does not exist',
  'belief.creates': 'tries to create the key',
  'belief.read': 'Saw “{{holder}}”',
  'belief.watches': 'watches the key',
  'belief.resigns': 'revokes its lease',
  'belief.asked': 'Asked each server',
  'belief.replies': '{{replies}}',

  'action.read': 'Ask every server for the key',

  'var.rev':
    'The create revision of the key, while this candidate holds it. It serves as a fencing token.',
  'var.watched': 'The create revision and value of the key that this candidate is watching.',
  'var.replies': 'The value that each server returned when this candidate last asked them all.',
  'var.keys': 'The key “leader” with its create revision, owner and value, if it exists.',
};
