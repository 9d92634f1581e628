/**
 * Enables the caption that points out a scenario's most important moment. Every entry point imports
 * this module for its side effect.
 */
import { enableScenarioHighlights } from '../../../narration/key-events/scenarioHighlight';
import { findHighlightEvent } from '../../../session/goals/findHighlightEvent';

enableScenarioHighlights(findHighlightEvent);
