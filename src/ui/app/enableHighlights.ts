/**
 * Enables the caption that points out a scenario's most important moment. Every entry point imports
 * this module for its side effect.
 */
import { installHighlights } from '../../narration/highlight';
import { findHighlightEvent } from '../../session/highlight';

installHighlights(findHighlightEvent);
