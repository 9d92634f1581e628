/** The rules of the payments workload in plain words. */
import type { PlainRules } from '../../engine/protocol';

export const plainRules: PlainRules = {
  sets: {
    payments: {
      label: 'Payment rule',
      rules: [
        {
          text: '**As a customer:** order regularly from all servers. Repeat an order until a server confirms that its invoice is paid.',
          ids: ['PC1', 'PC2', 'PC3'],
          alsoOn: ['Paid'],
        },
        {
          text: '**On an Order that you are not working on:** ask the database whether the invoice is paid. With elections on, only a server that believes it leads does this.',
          ids: ['app:PY1'],
          alsoOn: ['Order'],
        },
        {
          text: '**As the database, on Lookup:** say whether the invoice is marked as paid.',
          ids: ['PD1'],
        },
        {
          text: '**On LookupReply:** if the invoice is paid, tell the customer. Otherwise, process it, which takes some time.',
          ids: ['app:PY2', 'app:PY3'],
        },
        {
          text: '**After processing:** send Charge to the bank, without checking again whether you lead.',
          ids: ['app:PY4'],
        },
        {
          text: '**As the bank, on Charge:** charge the invoice. Only a fencing token, or an idempotency key that all servers share, can stop a duplicate charge.',
          ids: ['PB3'],
        },
        {
          text: '**With fencing:** reject a request whose token is lower than the highest that you have seen.',
          ids: ['PB1', 'PD2'],
        },
        {
          text: '**On Charge with a known idempotency key:** report success again, and charge nothing.',
          ids: ['PB2'],
        },
        {
          text: '**Once the bank has charged:** ask the database to mark the invoice as paid, and then tell the customer.',
          ids: ['app:PY5', 'app:PY7'],
        },
        {
          text: '**As the database, on Mark:** record that the invoice is paid.',
          ids: ['PD3'],
        },
        {
          text: '**If a request is rejected or times out:** drop the order. The customer will repeat it.',
          ids: ['app:PY6', 'app:PY8'],
        },
      ],
    },
  },
};
