/** Payments mutants. Each has one deliberate bug in fencing, idempotency keys or order checks. */
import type { Context } from '../../../engine/protocol';
import type { BankState, DatabaseState, ServerState } from '../protocol/types';
import type { WorkloadMutant } from '../../../fuzz/mutation/types';
import { disguised, inKind, inServers, onMessage, onTimer } from '../../../fuzz/mutation/wrap';
import type { Change } from '../../../fuzz/mutation/wrap';
import { createWorkloadMutantFactory } from '../../../fuzz/mutation/define';

const as = <S>(state: object): S => state as S;

/** Clears the highest fencing token before each message of this type. */
const forgetsTop = (type: string): Change =>
  onMessage(type, (handle) => (state, m, ctx) => {
    const s = as<BankState | DatabaseState>(state);
    Object.assign(s, { stable: { ...s.stable, maxToken: null } });
    handle(state, m, ctx);
  });

const mutant = createWorkloadMutantFactory('payments');

export const mutants: readonly WorkloadMutant[] = [
  mutant(
    'open-door',
    'The bank forgets the highest token between two charges.',
    ['PAY2'],
    inKind('bank', forgetsTop('Charge')),
  ),
  mutant(
    'open-file',
    'The database forgets the highest token between two marks.',
    ['PAY3'],
    inKind('database', forgetsTop('Mark')),
  ),
  mutant(
    'key-of-the-attempt',
    'The idempotency key depends on the server as well as the invoice, so the bank does not recognize a retry.',
    ['PAY1'],
    inKind(
      'bank',
      onMessage('Charge', (handle) => (s, m, ctx) => handle(s, { ...m, key: null }, ctx)),
    ),
  ),
  mutant(
    'charges-twice',
    'A server sends each Charge twice.',
    ['PAY4'],
    inServers(
      onTimer('work', (handle) => (s, ctx, key) => {
        const send: Context['send'] = (to, message) => {
          ctx.send(to, message);
          ctx.send(to, message);
        };
        handle(s, disguised(ctx, { send }), key);
      }),
    ),
  ),
  mutant(
    'says-paid-at-once',
    'A server treats an unpaid invoice as paid.',
    ['PAY5'],
    inServers(
      onMessage('LookupReply', (handle) => (s, m, ctx) => handle(s, { ...m, paid: true }, ctx)),
    ),
  ),
  mutant(
    'everyone-leads',
    'A server accepts orders even when it is not the leader.',
    ['PAY6'],
    inServers(
      onMessage('Order', (handle) => (s, m, ctx) => {
        as<ServerState>(s).mine = true;
        handle(s, m, ctx);
      }),
    ),
  ),
];
