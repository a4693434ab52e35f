// Converts screenshots with ffmpeg, which must be installed.
import { execFileSync } from 'node:child_process';
import { repoPath } from '../browser/setup.mjs';

/** Saves PNG frames as one PNG or GIF with a palette, at a path in the repository. */
export function saveWithPalette(path, frames, { colors = 256, framesPerSecond = 1 }) {
  const filter = `split[a][b];[a]palettegen=${colors}[colors];[b][colors]paletteuse=dither=none`;
  const flags = `-y -loglevel error -f image2pipe -framerate ${framesPerSecond} -i - -vf ${filter}`;
  execFileSync('ffmpeg', [...flags.split(' '), repoPath(path)], { input: Buffer.concat(frames) });
}
