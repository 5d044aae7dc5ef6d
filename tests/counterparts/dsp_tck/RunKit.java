import org.eclipse.dataspacetck.core.system.ConsoleMonitor;
import org.eclipse.dataspacetck.dsp.system.DspSystemLauncher;
import org.eclipse.dataspacetck.runtime.ConsoleResultWriter;
import org.eclipse.dataspacetck.runtime.TckRuntime;

/**
 * Runs the kit's tests that are on the class path, with the settings in the system properties.
 * The kit's own main class is not published on Maven Central.
 */
public class RunKit {
    public static void main(String[] arguments) {
        var monitor = new ConsoleMonitor(false, false);
        var summary = TckRuntime.Builder.newInstance()
                .launcher(DspSystemLauncher.class)
                .addPackage("org.eclipse.dataspacetck.dsp.verification")
                .monitor(monitor)
                .build()
                .execute();
        new ConsoleResultWriter(monitor).output(summary);
        System.exit(summary.getTotalFailureCount() == 0 ? 0 : 1);
    }
}
