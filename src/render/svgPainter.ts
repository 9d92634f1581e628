/**
 * Paints scenes into a live SVG element without React, pooling elements and writing only changed
 * attributes. Layers from the bottom: network, connections, messages, nodes, message drops, labels,
 * partition tool.
 */
import type { Scene } from '../scene/types';
import type { Maker } from './elements';
import { Painted, child } from './elements';
import { GroundPainter } from './groundPainter';
import { LabelPainter } from './labelPainter';
import { MessagePainter } from './messagePainter';
import type { Describe } from './nodePainter';
import { NodePainter } from './nodePainter';
import { TiesPainter } from './tiesPainter';

export function svgMaker(document: Document): Maker {
  return (tag) => document.createElementNS('http://www.w3.org/2000/svg', tag);
}

export class SvgPainter {
  private readonly root: Painted;
  private readonly crowd: Painted;
  private readonly ground: GroundPainter;
  private readonly ties: TiesPainter;
  private readonly messages: MessagePainter;
  private readonly nodes: NodePainter;
  private readonly labels: LabelPainter;

  /** `svg` must be empty. `describe` supplies each node's accessible name. */
  constructor(svg: SVGElement, make: Maker, describe: Describe) {
    this.root = new Painted(svg);
    const layer = (name: string, hidden: boolean): Painted => {
      const made = child(make, this.root, 'g', name);
      if (hidden) made.set('aria-hidden', 'true');
      return made;
    };
    const under = layer('layer-ground', true);
    const ties = layer('layer-ties', true);
    const messages = layer('layer-messages', true);
    const nodes = layer('layer-nodes', false);
    this.crowd = nodes;
    const breaks = layer('layer-breaks', true);
    const words = layer('layer-words', true);
    const over = layer('layer-knife', true);
    this.ground = new GroundPainter(make, under, over);
    this.ties = new TiesPainter(make, ties);
    this.messages = new MessagePainter(make, messages, breaks);
    this.nodes = new NodePainter(make, nodes, describe);
    this.labels = new LabelPainter(make, words);
  }

  paint(scene: Scene): void {
    this.root.set('viewBox', `0 0 ${scene.width} ${scene.height}`).set('data-us', String(scene.us));
    this.ground.paint(scene);
    this.ties.paint(scene);
    this.messages.paint(scene);
    this.crowd.set('class', scene.detail === 'dots' ? 'layer-nodes is-dots' : 'layer-nodes');
    this.nodes.paint(scene);
    this.labels.paint(scene);
  }

  /** Returns a node's button element, or null if the node is not on the stage. */
  nodeElement(id: string): SVGElement | null {
    return this.nodes.element(id);
  }
}
