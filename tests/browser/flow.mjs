// Runs for the view Flow, and ways to look at it. Shared by the specs of the view, of exports and of frames.

import { frames, open } from "./support.mjs";

/** Keys of which five go to P1 of three partitions, and none to P0. */
export const UNEVEN = "own.keys=anna,ben,carla,dora,emil,fred";

/** Three partitions and three consumers that keep up. Most records go to P1. */
export const CALM = `rate=20;${UNEVEN}`;

/** The key anna has 140 of 200 records in a second, and a consumer can process 83. */
export const HOT = `rate=200;${UNEVEN};keys=hot:70;partitions=4;consumers=4;processing.ms=12`;

/** One record of P1 always fails. It waits in two retry topics, and is a dead letter after about ten seconds. */
export const POISON = `${CALM};failure.policy=retry-topics;retry.delays.ms=2000,3000;poison=offset:1:20`;

/** Lets the run reach its moment, and all parts of the picture their positions. */
export const settle = (page) => frames(page, 18);

/** Opens an empty cluster with these parts of a link. */
export async function openFlow(page, parts) {
  await open(page, `./#v1;scenario=empty-cluster;room=flow;${parts}`);
  await settle(page);
}

/** The things that can be clicked, by the start of their names. */
export const things = (page, start) => page.locator(`.drawing-things rect${start && `[data-testid^="${start}"]`}`);
