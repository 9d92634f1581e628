/** Deliberately buggy versions (mutants) of the echo algorithm with extinction. */
import type { LayerState } from '../../../engine/protocol';
import { createMutantFactory } from '../../../fuzz/mutation/mutantFactories';
import { castLayerState, wrapMessageHandler } from '../../../fuzz/mutation/mutationHelpers';
import type { State } from '../protocol/types';

const createMutant = createMutantFactory('echo', { prefix: 'echo-' });

const readState = castLayerState<State & LayerState>;
const readWave = (message: object): number => (message as { wave: number }).wave;

export const mutants = [
  createMutant(
    'answers-lower-wave',
    'A node answers a lower wave with an ECHO instead of discarding it.',
    ['rightWinner', 'spanningTree', 'echoAfterAllAnswers'],
    wrapMessageHandler('WAVE', (handle) => (state, message, ctx) => {
      const wave = readWave(message);
      if (wave < (readState(state).wave ?? wave)) ctx.reply({ type: 'ECHO', wave } as never);
      handle(state, message, ctx);
    }),
  ),
  createMutant(
    'counts-lower-wave',
    'A node counts a WAVE with a lower ID as an answer in its own wave.',
    ['rightWinner', 'spanningTree', 'termination'],
    wrapMessageHandler('WAVE', (handle) => (state, message, ctx) => {
      const wave = Math.max(readWave(message), readState(state).wave ?? 0);
      handle(state, { ...message, wave }, ctx);
    }),
  ),
  createMutant(
    'counts-old-echo',
    'A node counts an ECHO of the wave that it has abandoned as an answer in its new wave.',
    ['echoAfterAllAnswers'],
    wrapMessageHandler('ECHO', (handle) => (state, message, ctx) => {
      handle(state, { ...message, wave: readState(state).wave ?? readWave(message) }, ctx);
    }),
  ),
  createMutant(
    'initiator-never-switches',
    'An initiator stays in its own wave when a higher one arrives.',
    ['termination'],
    wrapMessageHandler('WAVE', (handle) => (state, message, ctx) => {
      const { role, wave } = readState(state);
      if (role !== 'candidate' || readWave(message) === wave) handle(state, message, ctx);
    }),
  ),
  createMutant(
    'wave-sent-to-parent',
    'A node also sends the wave back to its parent, which takes it for an answer.',
    ['rightWinner', 'spanningTree'],
    wrapMessageHandler('WAVE', (handle) => (state, message, ctx) => {
      const { wave } = readState(state);
      handle(state, message, ctx);
      if (readState(state).wave !== wave) ctx.reply({ ...message, type: 'WAVE' });
    }),
  ),
];
