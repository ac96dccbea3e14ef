import java.io.*;
import java.nio.charset.StandardCharsets;
import java.util.*;
import org.apache.pulsar.admin.cli.PulsarAdminTool;

/**
 * Runs many commands of pulsar-admin in one JVM. Reads a JSON array of arguments from each line of the input, and
 * answers with a line that has the exit code and the output.
 */
public class AdminTool extends PulsarAdminTool {
    AdminTool(Properties clientConf) throws Exception {
        super(clientConf);
    }

    public static void main(String[] args) throws Exception {
        var json = new com.fasterxml.jackson.databind.ObjectMapper();
        var clientConf = new Properties();
        clientConf.put("webServiceUrl", args[0]);
        var answers = System.out;
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
        System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
        System.setIn(InputStream.nullInputStream());
        var input = new BufferedReader(new InputStreamReader(new FileInputStream(FileDescriptor.in), StandardCharsets.UTF_8));
        var tool = new AdminTool(clientConf);
        for (String line; (line = input.readLine()) != null; ) {
            out.reset();
            err.reset();
            String[] command = json.readValue(line, String[].class);
            int code = tool.run(command) ? 0 : 1;
            answers.println(json.writeValueAsString(Map.of(
                "code", code, "out", out.toString(StandardCharsets.UTF_8), "err", err.toString(StandardCharsets.UTF_8))));
        }
        Runtime.getRuntime().halt(0);
    }
}
