/** Enables captions for the highlight (`point`) of a scenario. Every entry point imports this module. */
import { installHighlights } from '../../narration/point';
import { findHighlightEvent } from '../../session/point';

installHighlights(findHighlightEvent);
