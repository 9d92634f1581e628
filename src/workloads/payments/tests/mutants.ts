/** Payments mutants. Each has one deliberate bug in fencing, idempotency keys or order checks. */
import type { Context } from '../../../engine/protocol';
import type { BankState, DatabaseState, ServerState } from '../protocol/types';
import type { WorkloadMutant } from '../../../fuzz/mutation/types';
import {
  overrideHandlerContext,
  mutateWorkloadNodeKind,
  mutateWorkloadServers,
  wrapMessageHandler,
  wrapTimerHandler,
} from '../../../fuzz/mutation/mutationHelpers';
import type { LayerMutation } from '../../../fuzz/mutation/mutationHelpers';
import { createWorkloadMutantFactory } from '../../../fuzz/mutation/mutantFactories';

const as = <S>(state: object): S => state as S;

/** Clears the highest fencing token before each message of this type. */
const forgetsMaxToken = (type: string): LayerMutation =>
  wrapMessageHandler(type, (handle) => (state, m, ctx) => {
    const s = as<BankState | DatabaseState>(state);
    Object.assign(s, { stable: { ...s.stable, maxToken: null } });
    handle(state, m, ctx);
  });

const createMutant = createWorkloadMutantFactory('payments');

export const mutants: readonly WorkloadMutant[] = [
  createMutant(
    'bank-forgets-token',
    'The bank forgets the highest token between two charges.',
    ['PAY2'],
    mutateWorkloadNodeKind('bank', forgetsMaxToken('Charge')),
  ),
  createMutant(
    'database-forgets-token',
    'The database forgets the highest token between two marks.',
    ['PAY3'],
    mutateWorkloadNodeKind('database', forgetsMaxToken('Mark')),
  ),
  createMutant(
    'idempotency-key-per-server',
    'The idempotency key depends on the server as well as the invoice, so the bank does not recognize a retry.',
    ['PAY1'],
    mutateWorkloadNodeKind(
      'bank',
      wrapMessageHandler('Charge', (handle) => (s, m, ctx) => handle(s, { ...m, key: null }, ctx)),
    ),
  ),
  createMutant(
    'charges-twice',
    'A server sends each Charge twice.',
    ['PAY4'],
    mutateWorkloadServers(
      wrapTimerHandler('work', (handle) => (s, ctx, key) => {
        const send: Context['send'] = (to, message) => {
          ctx.send(to, message);
          ctx.send(to, message);
        };
        handle(s, overrideHandlerContext(ctx, { send }), key);
      }),
    ),
  ),
  createMutant(
    'unpaid-invoice-marked-paid',
    'A server treats an unpaid invoice as paid.',
    ['PAY5'],
    mutateWorkloadServers(
      wrapMessageHandler(
        'LookupReply',
        (handle) => (s, m, ctx) => handle(s, { ...m, paid: true }, ctx),
      ),
    ),
  ),
  createMutant(
    'follower-accepts-orders',
    'A server accepts orders even when it is not the leader.',
    ['PAY6'],
    mutateWorkloadServers(
      wrapMessageHandler('Order', (handle) => (s, m, ctx) => {
        as<ServerState>(s).mine = true;
        handle(s, m, ctx);
      }),
    ),
  ),
];
