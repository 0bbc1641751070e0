export declare function runVsce(args: readonly string[]): string;
export declare function writeVsix(file: string): string;
