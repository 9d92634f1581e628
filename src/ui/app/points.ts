/** Enables captions for the highlight (`point`) of a scenario. Every entry point imports this module. */
import { tellPoints } from '../../narration/point';
import { pointEvent } from '../../session/point';

tellPoints(pointEvent);
