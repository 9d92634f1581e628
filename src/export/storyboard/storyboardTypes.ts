/** A storyboard tells a part of a run in a few panels, on a slide or in an image. */
import type { NodeLayoutChooser } from '../../drawing/layout/nodeLayout';
import type { TextLine } from '../../narration/steps/textLine';
import type { Playhead, RunView, Session } from '../../session/types';
import type { StageExportOptions } from '../clusterViewImage';
import type { ExportTextFormatter } from '../exportTextFormatter';
import type { Trail } from './selectTrail';

export type PanelSubject =
  /** The figure of the step that ends at the position, or else of `events`. */
  | { readonly of: 'step'; readonly events?: readonly number[] }
  /** The nodes, without messages. */
  | { readonly of: 'state' }
  | { readonly of: 'logs' }
  /** Every message of an election on a ring. */
  | { readonly of: 'trail'; readonly trail: Trail };

export interface Panel {
  /** Set if the panel shows another run than its storyboard's, such as an alternative ending. */
  readonly source?: PanelSource;
  readonly position: Playhead;
  readonly subject: PanelSubject;
  /** Takes the place of the panel's letter. */
  readonly label?: string;
  /** May be empty. */
  readonly caption: TextLine;
  /** Describes a panel without a caption for screen readers. */
  readonly description?: string;
}

/** All panels of a chapter, before they are spread over storyboards. */
export interface Story extends Pick<Storyboard, 'title' | 'detail' | 'panels'> {
  /** A title that does not tell how the chapter ends. */
  readonly opening: string;
  /** The most that fit on one storyboard. */
  readonly maxPanels: number;
}

export interface Storyboard {
  readonly title: string;
  /** A line below the title. May be empty. */
  readonly detail: string;
  readonly panels: readonly Panel[];
  /** The number of panels on the earlier storyboards whose lettering it continues. */
  readonly panelsBefore: number;
}

/** The user's view settings that carry over. */
export type PanelSettings = Pick<StageExportOptions, 'positions' | 'plainLabels' | 'seenBy'>;

/** What all panels of a run share. Drawing moves the playhead. */
export interface PanelSource {
  readonly run: Session;
  readonly formatter: ExportTextFormatter;
  readonly stage: StageExportOptions & { readonly chooseLayout: NodeLayoutChooser };
}

/** Planning cannot move the playhead. An exercise's must be at the end, whose state has the answer. */
export type StorySource = Omit<PanelSource, 'run'> & { readonly run: RunView };

export interface Size {
  readonly width: number;
  readonly height: number;
}
