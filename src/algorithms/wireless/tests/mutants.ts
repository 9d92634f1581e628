/** Deliberately buggy versions (mutants) of the wireless election. */
import type { LayerState } from '../../../engine/protocol';
import { createMutantFactory } from '../../../fuzz/mutation/mutantFactories';
import { castLayerState, wrapMessageHandler } from '../../../fuzz/mutation/mutationHelpers';
import type { State } from '../protocol/types';

const createMutant = createMutantFactory('wireless', { prefix: 'wireless-' });

const readState = castLayerState<State & LayerState>;
const readElection = (message: object): number => (message as { election: number }).election;

export const mutants = [
  createMutant(
    'last-report-wins',
    'A node keeps the last report that it receives instead of the best one.',
    ['rightWinner'],
    wrapMessageHandler('ACK', (handle) => (state, message, ctx) => {
      const own = readState(state);
      Object.assign(own, { best: ctx.self, bestCapacity: own.capacity });
      handle(state, message, ctx);
    }),
  ),
  createMutant(
    'first-ack-suffices',
    'A node reports to its parent as soon as one neighbor has answered.',
    ['rightWinner', 'spanningTree', 'termination'],
    wrapMessageHandler('ACK', (handle) => (state, message, ctx) => {
      const own = readState(state);
      own.waitingFor = own.waitingFor.filter((neighbor) => neighbor === ctx.from);
      handle(state, message, ctx);
    }),
  ),
  createMutant(
    'no-empty-ack',
    'A node that is already in the election does not answer another ELECTION.',
    ['termination'],
    wrapMessageHandler('ELECTION', (handle) => (state, message, ctx) => {
      if (readElection(message) !== readState(state).election) handle(state, message, ctx);
    }),
  ),
  createMutant(
    'answers-lower-election',
    'A node answers a lower election with an empty ACK instead of discarding it.',
    ['rightWinner', 'spanningTree'],
    wrapMessageHandler('ELECTION', (handle) => (state, message, ctx) => {
      const election = readElection(message);
      if (election < (readState(state).election ?? election))
        ctx.reply({ type: 'ACK', election } as never);
      handle(state, message, ctx);
    }),
  ),
  createMutant(
    'parent-acknowledged-twice',
    'A node that has reported to its parent sends it an empty ACK as well.',
    ['messageCount', 'rightWinner', 'termination'],
    wrapMessageHandler('ACK', (handle) => (state, message, ctx) => {
      handle(state, message, ctx);
      const { role, parent, election } = readState(state);
      if (role === 'reported' && parent !== null)
        ctx.send(parent, { type: 'ACK', election } as never);
    }),
  ),
];
