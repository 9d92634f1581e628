/** The speed of a presentation: a factor on its step animations and its playback. */
import { getFasterSpeed, getSlowerSpeed } from '../../state/player/playbackSpeed';
import { presentationStore } from '../../state/stores/presentationStore';

export const PRESENTATION_SPEEDS: readonly number[] = [0.25, 0.5, 1, 2, 4];

export function changePresentationSpeed(direction: 'faster' | 'slower'): void {
  const getSpeed = direction === 'faster' ? getFasterSpeed : getSlowerSpeed;
  presentationStore.setState(({ speed }) => ({ speed: getSpeed(speed, PRESENTATION_SPEEDS) }));
}
