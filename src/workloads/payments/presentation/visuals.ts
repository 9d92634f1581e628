/**
 * The payments presentation: customers on one side, the bank and database on the other. Requests
 * show their fencing token, and the fencing service shows the highest token it has seen. Contains
 * only data and pure functions of state.
 */
import type {
  AnyMessage,
  Face,
  Json,
  MessageFace,
  NodeId,
  Ornament,
  PartState,
  WorldView,
} from '../../../engine/protocol';
import { NONE, countAt, total } from '../../shared/counts';
import type { Over, WorkloadFace } from '../../types';
import { getInvoiceNumber } from '../protocol/customer';
import { beyondFirst } from '../metrics';
import { ruleTexts, sentences } from './rules';
import { en } from './texts';
import type {
  BankState,
  CustomerState,
  DatabaseState,
  Fence,
  PaymentsParams,
  ServerState,
} from '../protocol/types';

function looks(
  type: string,
  initial: string,
  shape: MessageFace['shape'],
  colour: MessageFace['colour'],
): (message: AnyMessage) => MessageFace {
  return ({ invoice }) => ({
    word: `payments.word.${type}`,
    initial,
    shape,
    colour,
    carries: Number(invoice),
  });
}

/** Styles a request with its fencing token, if it has one, instead of its invoice number. */
function underToken(type: string, initial: string): (message: AnyMessage) => MessageFace {
  const face = looks(type, initial, 'request', 'lead');
  return (message) => {
    const { token } = message;
    if (token === null) return face(message);
    return { ...face(message), word: `payments.word.${type}.token`, carries: Number(token) };
  };
}

/** Styles a reply as a grant or a rejection, depending on one message field. */
function answers(
  type: string,
  initial: string,
  field: string,
): (message: AnyMessage) => MessageFace {
  const yes = looks(`${type}.yes`, initial, 'grant', 'yes');
  const no = looks(`${type}.no`, initial, 'refusal', 'no');
  return (message) => (message[field] === true ? yes(message) : no(message));
}

const messages: Face['messages'] = {
  Order: looks('Order', 'ORD', 'request', 'ask'),
  Lookup: looks('Lookup', 'L', 'request', 'quiet'),
  LookupReply: (message) => ({
    ...looks(message['paid'] === true ? 'paidAlready' : 'unpaid', 'LR', 'answer', 'quiet')(message),
  }),
  Charge: underToken('Charge', 'CH'),
  ChargeReply: answers('ChargeReply', 'CR', 'done'),
  Mark: underToken('Mark', 'M'),
  MarkReply: answers('MarkReply', 'MR', 'done'),
  Paid: looks('Paid', 'PD', 'announce', 'yes'),
};

/** Background traffic that accompanies every order. */
const ROUTINE: readonly string[] = ['Order', 'Lookup', 'LookupReply', 'Mark', 'MarkReply'];

function door(
  at: Fence,
  fence: Fence,
  number: number | null,
  refused: number | null,
): readonly Ornament[] {
  if (at !== fence) return [];
  const turned = refused === null ? {} : { refused };
  return [{ kind: 'door', number, ...turned, label: 'payments.mark.door' }];
}

/** Counts the bank's charges to a customer, including those not yet confirmed. */
function countCharges(world: WorldView, customer: NodeId): Ornament {
  const nodes = world.ids.map((id) => world.node(id));
  const customers = nodes.filter(({ kind }) => kind === 'customer');
  const bank = nodes.find(({ kind }) => kind === 'bank')?.state as BankState | undefined;
  const index = customers.findIndex(({ id }) => id === customer);
  const { made } = (world.node(customer).state as CustomerState).stable;
  let value = 0;
  let alarm = false;
  for (let order = 0; order < made; order++) {
    const invoice = getInvoiceNumber(order, index, customers.length);
    const charges = countAt(bank?.stable.charges ?? NONE, invoice - 1);
    value += charges;
    alarm ||= charges > 1;
  }
  return { kind: 'count', word: 'payments.count.charged', value, alarm };
}

function ornaments(state: PartState, world: WorldView, node: NodeId): Ornament[] {
  const { kind } = world.node(node);
  const { fence } = (world.params as Over<PaymentsParams>).workload;
  if (kind === 'bank') {
    const { stable, refused } = state as BankState;
    const doubles = total(stable.charges, beyondFirst);
    return [
      ...door('bank', fence, stable.maxToken, refused),
      // Duplicate charges come first, so that they are shown when there is space for only one
      // number.
      ...(doubles > 0
        ? [{ kind: 'count', word: 'payments.count.double', value: doubles, alarm: true } as const]
        : []),
      { kind: 'count', word: 'payments.count.charges', value: total(stable.charges) },
    ];
  }
  if (kind === 'database') {
    const { stable, refused } = state as DatabaseState;
    return [...door('database', fence, stable.maxToken, refused)];
  }
  return [countCharges(world, node)];
}

// Variables

function one(name: string, value: Json, durable = false) {
  return { name, value, durable, help: `payments.var.${name}` };
}

/**
 * Returns the text key for an invoice that the server has looked up but not yet charged, with a
 * warning if the bank has charged it since.
 */
function onWaking(app: PartState, world: WorldView): string | null {
  const job = (app as ServerState).jobs.find(({ stage }) => stage === 'work');
  if (job === undefined) return null;
  const isCharged = world.ids
    .map((id) => world.node(id))
    .some(
      ({ kind, state }) =>
        kind === 'bank' && countAt((state as BankState).stable.charges, job.invoice - 1) > 0,
    );
  return isCharged ? 'payments.onWaking.again' : 'payments.onWaking';
}

export const face: WorkloadFace = {
  roles: {
    open: { glyph: 'plain', word: 'payments.role.open' },
    shopping: { glyph: 'plain', word: 'payments.role.shopping' },
  },
  kinds: {
    customer: {
      glyph: 'person',
      word: 'payments.kind.customer',
      place: 'callers',
      badge: () => null,
      variables: (state) => {
        const { stable, open, paid } = state as CustomerState;
        return [one('made', stable.made, true), one('open', open), one('paid', paid)];
      },
    },
    bank: {
      glyph: 'bank',
      word: 'payments.kind.bank',
      place: 'resource',
      badge: () => null,
      variables: (state) => {
        const { stable, refused, refusals } = state as BankState;
        return [
          one('maxToken', stable.maxToken, true),
          one('charges', total(stable.charges), true),
          one('doubleCharges', total(stable.charges, beyondFirst), true),
          one('refused', refused),
          one('refusals', refusals),
        ];
      },
    },
    database: {
      glyph: 'store',
      word: 'payments.kind.database',
      place: 'resource',
      badge: () => null,
      variables: (state) => {
        const { stable, refused } = state as DatabaseState;
        const marked = total(stable.paid, (times) => Math.min(times, 1));
        return [
          one('maxToken', stable.maxToken, true),
          one('marked', marked, true),
          one('refused', refused),
        ];
      },
    },
  },
  messages,
  routine: ({ type }) => ROUTINE.includes(type),
  waits: {
    order: { word: 'payments.wait.order', arc: false },
    work: { word: 'payments.wait.work', arc: false },
    patience: { word: 'payments.wait.patience', arc: false },
  },
  sentences,
  onCandidate: (app) => {
    const { jobs } = app as ServerState;
    if (jobs.length === 0) return [];
    const value = jobs.map(({ invoice }) => invoice).join(' ');
    return [{ kind: 'count', word: 'payments.count.jobs', value }];
  },
  ornaments,
  onWaking,
  texts: { en: { ...en, ...ruleTexts } },
};
