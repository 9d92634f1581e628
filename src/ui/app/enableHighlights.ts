/** Enables captions for the highlight (`point`) of a scenario. Every entry point imports this module. */
import { installHighlights } from '../../narration/highlight';
import { findHighlightEvent } from '../../session/highlight';

installHighlights(findHighlightEvent);
