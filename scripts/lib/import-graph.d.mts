export declare function importsOf(file: string, code: string): string[];
export declare function withoutExtension(file: string): string;
export declare function importGraph(root: string): ReadonlyMap<string, readonly string[]>;
export declare function cycleThrough(
  graph: ReadonlyMap<string, readonly string[]>,
  from: string,
  to: string,
): string[] | undefined;
