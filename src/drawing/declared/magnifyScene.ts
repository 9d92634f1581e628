/** Zooms a declared layout. Its panels cannot spread apart as nodes do, so the whole picture grows. */
import type { Box, Point, StageScene, StageZoom } from '../types';

export function magnifyScene(scene: StageScene, zoom: StageZoom): StageScene {
  const { scale } = zoom;
  const move = <T extends Point>(at: T): T => ({
    ...at,
    x: at.x * scale - zoom.x,
    y: at.y * scale - zoom.y,
  });
  const grow = <T extends Point & { readonly radius: number }>(circle: T): T => ({
    ...move(circle),
    radius: circle.radius * scale,
  });
  const growBox = (box: Box): Box => ({ ...move(box), w: box.w * scale, h: box.h * scale });
  const moveLine = ([a, b]: readonly [Point, Point]) => [move(a), move(b)] as const;
  const moveFields = <K extends string, T extends Record<K, Point>>(mark: T, ...keys: K[]): T => ({
    ...mark,
    ...Object.fromEntries(keys.map((key) => [key, move(mark[key])])),
  });
  const { paper, partitionGap: gap } = scene;
  return {
    ...scene,
    magnification: zoom,
    table: grow(scene.table),
    paper: paper && { ...growBox(paper), rx: paper.rx * scale, ry: paper.ry * scale },
    partitionGap: gap && {
      lines: gap.lines.map(moveLine),
      center: gap.center && move(gap.center),
      width: gap.width * scale,
    },
    partitionBorder: scene.partitionBorder.map(moveLine),
    grounds: scene.grounds.map(grow),
    links: scene.links.map((link) => moveFields(link, 'from', 'to')),
    ring: scene.ring.map((arrow) => moveFields(arrow, 'start', 'end')),
    ties: scene.ties.map((tie) => moveFields(tie, 'start', 'bend', 'end')),
    nodes: scene.nodes.map(({ label, ...node }) => ({
      ...grow(node),
      label: label && { ...label, box: growBox(label.box) },
    })),
    folded: scene.folded.map(move),
    messages: scene.messages.map((mark) => moveFields(move(mark), 'leaves', 'meets', 'aim')),
    breaks: scene.breaks.map((mark) => moveFields(move(mark), 'leaves')),
    logs: null,
    centerText: null,
  };
}
