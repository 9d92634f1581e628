/**
 * The payments presentation: customers on one side, the bank and database on the other. Requests
 * show their fencing token, and the fencing service shows the highest token it has seen. Contains
 * only data and pure functions of state.
 */
import type {
  AnyMessage,
  MessageStyle,
  NodeDecoration,
  NodeId,
  WithWorkloadParams,
  WorldView,
} from '../../../engine/protocol';
import {
  EMPTY_CHUNKED_COUNTS,
  getCountAt,
  sumCounts,
} from '../../../lib/collections/immutableCounterArray';
import type { WorkloadPresentationOptions } from '../../../sdk/defineWorkload';
import { listVariables } from '../../../sdk/styles';
import type { Variables } from '../../../sdk/styles';
import { countDuplicateCharges } from '../metrics';
import { getInvoiceNumber } from '../protocol/customer';
import type {
  BankState,
  CustomerState,
  DatabaseState,
  Params,
  ServerState,
  Service,
} from '../protocol/types';
import { getRequestValues } from './rules';
import { texts } from './texts';

type Style = Partial<MessageStyle>;

const showInvoice =
  (style: Style) =>
  ({ invoice }: AnyMessage): Style => ({ ...style, carries: Number(invoice) });

/** Styles a request with its fencing token, if it has one, instead of its invoice number. */
const styleRequest =
  (initial: string) =>
  ({ type, invoice, token }: AnyMessage): Style =>
    token === null
      ? { initial, color: 'lead', carries: Number(invoice) }
      : { initial, color: 'lead', carries: Number(token), word: `payments.word.${type}.token` };

const styleResult =
  (initial: string) =>
  ({ type, invoice, done }: AnyMessage): Style => ({
    initial,
    carries: Number(invoice),
    ...(done === true
      ? { word: `payments.word.${type}.yes`, shape: 'grant', color: 'yes' }
      : { word: `payments.word.${type}.no`, shape: 'refusal', color: 'no' }),
  });

const messages: NonNullable<WorkloadPresentationOptions['messages']> = {
  Order: showInvoice({ initial: 'ORD' }),
  Lookup: showInvoice({ initial: 'L', color: 'quiet' }),
  LookupReply: ({ invoice, paid }) => {
    const word = paid === true ? 'payments.word.paidAlready' : 'payments.word.unpaid';
    return { word, initial: 'LR', shape: 'answer', color: 'quiet', carries: Number(invoice) };
  },
  Charge: styleRequest('CH'),
  ChargeReply: styleResult('CR'),
  Mark: styleRequest('M'),
  MarkReply: styleResult('MR'),
  Paid: showInvoice({ initial: 'PD', shape: 'announce', color: 'yes' }),
};

/** Message types that are sent for every purchase, which the UI treats as background traffic. */
const ROUTINE_MESSAGES: readonly string[] = ['Order', 'Lookup', 'LookupReply', 'Mark', 'MarkReply'];

function getFenceDecorations(
  service: Service,
  { stable, refused }: BankState | DatabaseState,
  world: WorldView,
): readonly NodeDecoration[] {
  if ((world.params as WithWorkloadParams<Params>).workload.fence !== service) return [];
  const rejection = refused === null ? {} : { refused };
  return [{ kind: 'door', number: stable.maxToken, ...rejection, label: 'payments.mark.door' }];
}

function getBankDecorations(s: BankState, world: WorldView): readonly NodeDecoration[] {
  const found = [...getFenceDecorations('bank', s, world)];
  const doubles = sumCounts(s.stable.charges, countDuplicateCharges);
  // Duplicate charges come first, so that they are shown when there is space for only one number.
  if (doubles > 0)
    found.push({ kind: 'count', word: 'payments.count.double', value: doubles, alarm: true });
  found.push({ kind: 'count', word: 'payments.count.charges', value: sumCounts(s.stable.charges) });
  return found;
}

/** Counts the bank's charges to a customer, including those not yet confirmed. */
function countCharges(world: WorldView, customer: NodeId): NodeDecoration {
  const nodes = world.ids.map((id) => world.node(id));
  const customers = nodes.filter(({ kind }) => kind === 'customer');
  const bank = nodes.find(({ kind }) => kind === 'bank')?.state as BankState | undefined;
  const index = customers.findIndex(({ id }) => id === customer);
  const { made } = (world.node(customer).state as CustomerState).stable;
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

/**
 * Returns the text key for an invoice that the server has looked up but not yet charged, with a
 * warning if the bank has charged it since.
 */
function describePendingCharge({ jobs }: ServerState, world: WorldView): string | null {
  const job = jobs.find(({ stage }) => stage === 'work');
  if (job === undefined) return null;
  const isCharged = world.ids
    .map((id) => world.node(id))
    .some(
      ({ kind, state }) =>
        kind === 'bank' && getCountAt((state as BankState).stable.charges, job.invoice - 1) > 0,
    );
  return isCharged ? 'payments.onWaking.again' : 'payments.onWaking';
}

const VOLATILE = { prefix: 'payments.' };
const DURABLE = { ...VOLATILE, durable: true };

function getCustomerVariables({ stable: { made }, open, paid }: CustomerState): Variables {
  return [...listVariables({ made }, DURABLE), ...listVariables({ open, paid }, VOLATILE)];
}

function getBankVariables({ stable, refused, refusals }: BankState): Variables {
  const charges = sumCounts(stable.charges);
  const doubleCharges = sumCounts(stable.charges, countDuplicateCharges);
  return [
    ...listVariables({ maxToken: stable.maxToken, charges, doubleCharges }, DURABLE),
    ...listVariables({ refused, refusals }, VOLATILE),
  ];
}

function getDatabaseVariables({ stable: { maxToken, paid }, refused }: DatabaseState): Variables {
  const marked = sumCounts(paid, (times) => Math.min(times, 1));
  return [...listVariables({ maxToken, marked }, DURABLE), ...listVariables({ refused }, VOLATILE)];
}

export const presentation: WorkloadPresentationOptions = {
  roles: { open: { label: 'open' }, shopping: { label: 'customer' } },
  kinds: {
    customer: {
      label: 'customer',
      glyph: 'person',
      place: 'callers',
      variables: getCustomerVariables,
    },
    bank: { label: 'bank', glyph: 'bank', place: 'resource', variables: getBankVariables },
    database: {
      label: 'database',
      glyph: 'store',
      place: 'resource',
      variables: getDatabaseVariables,
    },
  },
  messages,
  stops: {
    first: ['app:PY1', 'app:PY3', 'app:PY4', 'app:PY6', 'PB1', 'PB2', 'PB3', 'PD2', 'PC2', 'PC3'],
  },
  routine: ({ type }) => ROUTINE_MESSAGES.includes(type),
  timers: {
    order: { label: 'next order' },
    work: { label: 'processing time' },
    patience: { label: 'reply timeout' },
  },
  onCandidate: ({ jobs }: ServerState) => {
    if (jobs.length === 0) return [];
    const value = jobs.map(({ invoice }) => invoice).join(' ');
    return [{ kind: 'count', word: 'payments.count.jobs', value }];
  },
  decorations: (state, world, node) => {
    const { kind } = world.node(node);
    if (kind === 'bank') return getBankDecorations(state as BankState, world);
    if (kind === 'database') return getFenceDecorations(kind, state as DatabaseState, world);
    return [countCharges(world, node)];
  },
  onWaking: describePendingCharge,
  getCaptionValues: getRequestValues,
  texts,
};
