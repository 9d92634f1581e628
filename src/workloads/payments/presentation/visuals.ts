/**
 * The payments presentation: customers on one side, the bank and database on the other. Requests
 * show their fencing token, and the fencing service shows the highest token it has seen. Contains
 * only data and pure functions of state.
 */
import type {
  AnyMessage,
  Presentation,
  Json,
  MessageStyle,
  NodeId,
  NodeDecoration,
  LayerState,
  WorldView,
  WithWorkloadParams,
  WorkloadPresentation,
} from '../../../engine/protocol';
import { EMPTY_CHUNKED_COUNTS, getCountAt, sumCounts } from '../../../lib/immutableCounterArray';
import { getInvoiceNumber } from '../protocol/customer';
import { countDuplicateCharges } from '../metrics';
import { ruleTexts, sentences } from './rules';
import { paymentsEnglishTexts } from './texts';
import type {
  BankNodeState,
  CustomerNodeState,
  DatabaseNodeState,
  FencingMode,
  PaymentsParams,
  PaymentServerState,
} from '../protocol/types';

function createStyle(
  type: string,
  initial: string,
  shape: MessageStyle['shape'],
  color: MessageStyle['color'],
): (message: AnyMessage) => MessageStyle {
  return ({ invoice }) => ({
    word: `payments.word.${type}`,
    initial,
    shape,
    color,
    carries: Number(invoice),
  });
}

/** Styles a request with its fencing token, if it has one, instead of its invoice number. */
function createTokenStyle(type: string, initial: string): (message: AnyMessage) => MessageStyle {
  const presentation = createStyle(type, initial, 'request', 'lead');
  return (message) => {
    const { token } = message;
    if (token === null) return presentation(message);
    return {
      ...presentation(message),
      word: `payments.word.${type}.token`,
      carries: Number(token),
    };
  };
}

/** Styles a reply as a grant or a rejection, depending on one message field. */
function createYesNoStyle(
  type: string,
  initial: string,
  field: string,
): (message: AnyMessage) => MessageStyle {
  const yes = createStyle(`${type}.yes`, initial, 'grant', 'yes');
  const no = createStyle(`${type}.no`, initial, 'refusal', 'no');
  return (message) => (message[field] === true ? yes(message) : no(message));
}

const messages: Presentation['messages'] = {
  Order: createStyle('Order', 'ORD', 'request', 'ask'),
  Lookup: createStyle('Lookup', 'L', 'request', 'quiet'),
  LookupReply: (message) => ({
    ...createStyle(
      message['paid'] === true ? 'paidAlready' : 'unpaid',
      'LR',
      'answer',
      'quiet',
    )(message),
  }),
  Charge: createTokenStyle('Charge', 'CH'),
  ChargeReply: createYesNoStyle('ChargeReply', 'CR', 'done'),
  Mark: createTokenStyle('Mark', 'M'),
  MarkReply: createYesNoStyle('MarkReply', 'MR', 'done'),
  Paid: createStyle('Paid', 'PD', 'announce', 'yes'),
};

/** Message types that are sent for every purchase, which the UI treats as background traffic. */
const ROUTINE_MESSAGES: readonly string[] = ['Order', 'Lookup', 'LookupReply', 'Mark', 'MarkReply'];

function getFenceDecorations(
  at: FencingMode,
  fence: FencingMode,
  number: number | null,
  refused: number | null,
): readonly NodeDecoration[] {
  if (at !== fence) return [];
  const rejection = refused === null ? {} : { refused };
  return [{ kind: 'door', number, ...rejection, label: 'payments.mark.door' }];
}

/** Counts the bank's charges to a customer, including those not yet confirmed. */
function countCharges(world: WorldView, customer: NodeId): NodeDecoration {
  const nodes = world.ids.map((id) => world.node(id));
  const customers = nodes.filter(({ kind }) => kind === 'customer');
  const bank = nodes.find(({ kind }) => kind === 'bank')?.state as BankNodeState | undefined;
  const index = customers.findIndex(({ id }) => id === customer);
  const { made } = (world.node(customer).state as CustomerNodeState).stable;
  let value = 0;
  let alarm = false;
  for (let order = 0; order < made; order++) {
    const invoice = getInvoiceNumber(order, index, customers.length);
    const charges = getCountAt(bank?.stable.charges ?? EMPTY_CHUNKED_COUNTS, invoice - 1);
    value += charges;
    alarm ||= charges > 1;
  }
  return { kind: 'count', word: 'payments.count.charged', value, alarm };
}

function getDecorations(state: LayerState, world: WorldView, node: NodeId): NodeDecoration[] {
  const { kind } = world.node(node);
  const { fence } = (world.params as WithWorkloadParams<PaymentsParams>).workload;
  if (kind === 'bank') {
    const { stable, refused } = state as BankNodeState;
    const doubles = sumCounts(stable.charges, countDuplicateCharges);
    return [
      ...getFenceDecorations('bank', fence, stable.maxToken, refused),
      // Duplicate charges come first, so that they are shown when there is space for only one
      // number.
      ...(doubles > 0
        ? [{ kind: 'count', word: 'payments.count.double', value: doubles, alarm: true } as const]
        : []),
      { kind: 'count', word: 'payments.count.charges', value: sumCounts(stable.charges) },
    ];
  }
  if (kind === 'database') {
    const { stable, refused } = state as DatabaseNodeState;
    return [...getFenceDecorations('database', fence, stable.maxToken, refused)];
  }
  return [countCharges(world, node)];
}

// Builds one row of the list of state variables shown for a node.

function createVariable(name: string, value: Json, durable = false) {
  return { name, value, durable, help: `payments.var.${name}` };
}

/**
 * Returns the text key for an invoice that the server has looked up but not yet charged, with a
 * warning if the bank has charged it since.
 */
function describePendingCharge(app: LayerState, world: WorldView): string | null {
  const job = (app as PaymentServerState).jobs.find(({ stage }) => stage === 'work');
  if (job === undefined) return null;
  const isCharged = world.ids
    .map((id) => world.node(id))
    .some(
      ({ kind, state }) =>
        kind === 'bank' && getCountAt((state as BankNodeState).stable.charges, job.invoice - 1) > 0,
    );
  return isCharged ? 'payments.onWaking.again' : 'payments.onWaking';
}

export const presentation: WorkloadPresentation = {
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
        const { stable, open, paid } = state as CustomerNodeState;
        return [
          createVariable('made', stable.made, true),
          createVariable('open', open),
          createVariable('paid', paid),
        ];
      },
    },
    bank: {
      glyph: 'bank',
      word: 'payments.kind.bank',
      place: 'resource',
      badge: () => null,
      variables: (state) => {
        const { stable, refused, refusals } = state as BankNodeState;
        return [
          createVariable('maxToken', stable.maxToken, true),
          createVariable('charges', sumCounts(stable.charges), true),
          createVariable('doubleCharges', sumCounts(stable.charges, countDuplicateCharges), true),
          createVariable('refused', refused),
          createVariable('refusals', refusals),
        ];
      },
    },
    database: {
      glyph: 'store',
      word: 'payments.kind.database',
      place: 'resource',
      badge: () => null,
      variables: (state) => {
        const { stable, refused } = state as DatabaseNodeState;
        const marked = sumCounts(stable.paid, (times) => Math.min(times, 1));
        return [
          createVariable('maxToken', stable.maxToken, true),
          createVariable('marked', marked, true),
          createVariable('refused', refused),
        ];
      },
    },
  },
  messages,
  routine: ({ type }) => ROUTINE_MESSAGES.includes(type),
  waits: {
    order: { word: 'payments.wait.order', arc: false },
    work: { word: 'payments.wait.work', arc: false },
    patience: { word: 'payments.wait.patience', arc: false },
  },
  sentences,
  onCandidate: (app) => {
    const { jobs } = app as PaymentServerState;
    if (jobs.length === 0) return [];
    const value = jobs.map(({ invoice }) => invoice).join(' ');
    return [{ kind: 'count', word: 'payments.count.jobs', value }];
  },
  decorations: getDecorations,
  onWaking: describePendingCharge,
  texts: { en: { ...paymentsEnglishTexts, ...ruleTexts } },
};
